using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>Kinds of changes of an article.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<PageChangeKind>))]
public enum PageChangeKind
{
    /// <summary>A new article.</summary>
    New,

    /// <summary>A new version.</summary>
    Updated,

    /// <summary>The article was withdrawn.</summary>
    Withdrawn,
}
