using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>Reasons why a copy is refused.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<CopyConflictKind>))]
public enum CopyConflictKind
{
    /// <summary>Its text is different, so it did not join the article that it names.</summary>
    OtherText,

    /// <summary>
    /// It joined the article and has a newer text, but its source may not change another source's article.
    /// </summary>
    MayNotLead,
}
