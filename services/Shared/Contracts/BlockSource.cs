using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>The content of a block on a front, or of a theme's list.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<BlockSource>))]
public enum BlockSource
{
    Section,
    Topic,
    Author,

    /// <summary>One of the <see cref="StoryKinds"/>.</summary>
    Kind,
    Latest,
    MostRead,

    /// <summary>The stories that an editor has chosen. This and the next three are for fronts only.</summary>
    Chosen,
    Signup,
    Channel,
    Sponsor,

    /// <summary>The stories that were published before an article. This and the next are for themes only.</summary>
    Previous,
    Next,
}
