using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>Kinds of notes for readers.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<ArticleNoteKind>))]
public enum ArticleNoteKind
{
    /// <summary>Something was wrong and is right now.</summary>
    Correction,

    /// <summary>Something was unclear or could mislead.</summary>
    Clarification,

    /// <summary>Something new was added.</summary>
    Update,

    /// <summary>The publication no longer stands by the article or a part of it.</summary>
    Retraction,
}
