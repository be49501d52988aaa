using System.Text.Json.Serialization;
using Broadsheet.Formats.Articles;
using Broadsheet.Text.Json;

namespace Broadsheet.Ingestion.Sources.Admin;

/// <summary>A rule for sections, as operators enter it.</summary>
internal sealed record SectionRuleSettings
{
    /// <summary>
    /// A topic or section of the item, or the beginning of the path in its URL, such as <c>/sport</c>.
    /// </summary>
    public string? Match { get; init; }

    /// <summary>The section that matching items get, as one text (<c>News / Local</c>) or a list of names.</summary>
    [JsonConverter(typeof(NameListConverter))]
    public IReadOnlyList<string>? Section { get; init; }
}
