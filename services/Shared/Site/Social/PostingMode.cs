using System.Text.Json.Serialization;

namespace Broadsheet.Site.Social;

/// <summary>The articles that a social account gets unless an editor says otherwise.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<PostingMode>))]
public enum PostingMode
{
    /// <summary>Only the articles that an editor chooses.</summary>
    Chosen,

    /// <summary>Breaking news, which has <c>urgency</c> 1.</summary>
    Breaking,

    /// <summary>Every new article in the account's edition and sections.</summary>
    All,
}
