using System.Text.Json.Serialization;
using Broadsheet.Formats.Articles;

namespace Broadsheet.Ingestion.Sources.Admin;

/// <summary>A rule for sections, as operators enter it.</summary>
internal sealed record SectionRuleSettings
{
    /// <summary>
    /// A topic or section of the item, or the beginning of its address's path, which begins with a slash.
    /// </summary>
    public string? Match { get; init; }

    /// <summary>The section path, as a text or a list.</summary>
    [JsonConverter(typeof(NameListConverter))]
    public IReadOnlyList<string>? Section { get; init; }
}
