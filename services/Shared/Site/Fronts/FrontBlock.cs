using Broadsheet.Contracts;
using Broadsheet.Site.Terms;

namespace Broadsheet.Site.Fronts;

/// <summary>A block below the top stories of a front.</summary>
public sealed record FrontBlock : ExtensibleRecord
{
    public const int MaxCount = 12;
    public const int DefaultCount = 4;

    /// <summary>The most characters in a title or a name.</summary>
    public const int MaxLength = 300;

    /// <summary>The content of the block, such as a section's stories or the sign-up box.</summary>
    public required BlockSource Source { get; init; }

    /// <summary>A section's path within the edition, a topic, an author, a kind or the id of a channel.</summary>
    public string? Name { get; init; }

    /// <summary>Its heading as plain text. If absent, the name of its source is shown.</summary>
    public string? Title { get; init; }

    /// <summary>The most stories that it shows, from 1 to <see cref="MaxCount"/>.</summary>
    public int Count { get; init; } = DefaultCount;

    /// <summary>One of the theme's layouts. Without it, or in a theme that lacks it, the first applies.</summary>
    public string? Layout { get; init; }

    /// <summary>The chosen stories, in their order.</summary>
    public IReadOnlyList<string> ArticleIds { get; init; } = [];

    /// <summary>The number, from 1, of a table of the one chosen story. The block then shows it, or its chart.</summary>
    public int? Table { get; init; }

    /// <summary>
    /// The id of the table that had this number when it was chosen. The block stays with it. If absent, the id is the
    /// number.
    /// </summary>
    public int? TableId { get; init; }

    /// <summary>Ids of the stories that editors have picked for some blocks.</summary>
    public static HashSet<string> ListPicked(IEnumerable<FrontBlock> blocks) =>
        [.. blocks.Where(block => block.HasStories()).SelectMany(block => block.ArticleIds.Take(block.Count))];

    public bool HasStories() =>
        Table is null && Source is not (BlockSource.Signup or BlockSource.Channel or BlockSource.Sponsor);

    public bool NeedsName() => FindTermKind() is not null || Source is BlockSource.Kind or BlockSource.Channel;

    public TermKind? FindTermKind() =>
        Source switch
        {
            BlockSource.Section => TermKind.Section,
            BlockSource.Topic => TermKind.Topic,
            BlockSource.Author => TermKind.Author,
            _ => null,
        };

    /// <summary>The block with today's name of its section, topic or author.</summary>
    public FrontBlock FollowMoves(Taxonomy taxonomy)
    {
        if (Name is null || FindTermKind() is not { } kind)
            return this;
        return this with { Name = taxonomy.ResolveName(kind, Name) };
    }

    public bool Equals(FrontBlock? other) =>
        other is not null
        && (Source, Name, Title, Count, Layout) == (other.Source, other.Name, other.Title, other.Count, other.Layout)
        && (Table, TableId) == (other.Table, other.TableId)
        && ArticleIds.SequenceEqual(other.ArticleIds);

    public override int GetHashCode() => HashCode.Combine(Source, Name);
}
