using System.Text.Json.Serialization;

namespace Broadsheet.Site.Social;

/// <summary>The articles that a social account gets unless an editor says otherwise.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<PostingMode>))]
public enum PostingMode
{
    Chosen,
    Breaking,
    All,
}
