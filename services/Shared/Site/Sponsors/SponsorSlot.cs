using System.Text.Json.Serialization;

namespace Broadsheet.Site.Sponsors;

/// <summary>The places of a sponsor's advertisement.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<SponsorSlot>))]
public enum SponsorSlot
{
    /// <summary>The top of a home page, or of a section's first page.</summary>
    Front,

    /// <summary>The end of an article's text.</summary>
    Article,

    /// <summary>The end of a newsletter.</summary>
    Mail,
}
