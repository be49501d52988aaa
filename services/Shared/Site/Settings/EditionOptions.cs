using System.Globalization;
using System.Text.Json.Serialization;

namespace Broadsheet.Site.Settings;

/// <summary>An edition in another language.</summary>
public sealed class EditionOptions
{
    /// <summary>Language of the edition's articles, as a BCP 47 tag.</summary>
    public string Language { get; set; } = "";

    /// <summary>Name of the publication in this language, if it differs.</summary>
    public string? Name { get; set; }

    /// <summary>One sentence about the publication, in this language.</summary>
    public string? Description { get; set; }

    /// <summary>The sender and logo of its mail, if they differ from the site's.</summary>
    public MailIdentity? Mail { get; set; }

    /// <summary>First path segment of the edition's addresses: its language in lower case.</summary>
    [JsonIgnore]
    public string Segment => Language.ToLower(CultureInfo.InvariantCulture);
}
