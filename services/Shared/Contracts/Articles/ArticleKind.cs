using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>The kind of an article, which IPTC calls genre. A plain report has none.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<ArticleKind>))]
public enum ArticleKind
{
    /// <summary>The opinion of its author.</summary>
    Opinion,

    /// <summary>Explains and weighs what has happened.</summary>
    Analysis,

    /// <summary>A live blog: follows an event as it happens, in posts or in new versions.</summary>
    Live,
}
