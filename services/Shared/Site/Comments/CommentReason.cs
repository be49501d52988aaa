using System.Text.Json.Serialization;

namespace Broadsheet.Site.Comments;

/// <summary>The reason for a report, a rejection or a ban.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<CommentReason>))]
public enum CommentReason
{
    Abuse,
    Spam,
    OffTopic,
    Illegal,
    Other,
}
