using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>The content of a block on a front, or of a theme's list.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<BlockSource>))]
public enum BlockSource
{
    /// <summary>The stories of the section whose path is in <c>name</c>.</summary>
    Section,

    /// <summary>The stories with the topic in <c>name</c>.</summary>
    Topic,

    /// <summary>The stories by the author in <c>name</c>.</summary>
    Author,

    /// <summary>
    /// The stories of the kind in <c>name</c>: <c>opinion</c>, <c>analysis</c>, <c>live</c>, <c>video</c> or
    /// <c>audio</c>.
    /// </summary>
    Kind,

    /// <summary>The newest stories.</summary>
    Latest,

    /// <summary>The stories that readers have requested most.</summary>
    MostRead,

    /// <summary>The stories that an editor has chosen in <c>articleIds</c>. For fronts only.</summary>
    Chosen,

    /// <summary>The sign-up box for newsletters. For fronts only, at most once on each.</summary>
    Signup,

    /// <summary>The live channel whose id is in <c>name</c>. For fronts only.</summary>
    Channel,

    /// <summary>A sponsor's advertisement. For fronts only, at most once on each.</summary>
    Sponsor,

    /// <summary>The stories that were published before an article. For themes only.</summary>
    Previous,

    /// <summary>The stories that were published after an article. For themes only.</summary>
    Next,
}
