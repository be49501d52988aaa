using System.Text.Json.Serialization;

namespace Broadsheet.Site.Comments;

/// <summary>The reason for a report, a rejection or a ban.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<CommentReason>))]
public enum CommentReason
{
    /// <summary>It insults, threatens or harasses somebody.</summary>
    Abuse,

    /// <summary>It is advertising or other unwanted content. Its author gets no mail about a rejection.</summary>
    Spam,

    /// <summary>It is not about the article.</summary>
    OffTopic,

    /// <summary>It may break the law.</summary>
    Illegal,

    /// <summary>None of the other reasons applies.</summary>
    Other,
}
