using Broadsheet.Contracts;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.History;

namespace Broadsheet.Newsroom.Desk;

/// <summary>A draft or a stored article in a list.</summary>
/// <param name="Key">Kind, id and version, with colons between them. Bulk actions send it back.</param>
/// <param name="Url">Path of its page.</param>
/// <param name="Headline">The headline; empty if it has none yet.</param>
/// <param name="State">Name of a <see cref="DraftState"/>, or the article's state in the API.</param>
/// <param name="Section">Names of the section, like <c>News / Local</c>.</param>
/// <param name="Who">The owner of a draft; the authors or the last editor of an article.</param>
/// <param name="Changed">Time of the last change.</param>
/// <param name="Picture">Media id of the lead picture.</param>
public sealed record DeskRow(
    string Key,
    string Url,
    string Headline,
    string State,
    string? Section,
    string? Who,
    DateTimeOffset Changed,
    string? Picture
)
{
    /// <summary>The draft that the row shows; null for an article.</summary>
    public Draft? Draft { get; private init; }

    /// <summary>The article that the row shows; null for a draft.</summary>
    public ListedArticle? Article { get; private init; }

    /// <summary>Whether the article has a draft with edits that are not published.</summary>
    public bool HasPendingEdits { get; init; }

    public static DeskRow FromDraft(Draft draft) =>
        new(
            $"draft:{draft.Id}:{draft.Version}",
            draft.GetUrl(),
            draft.Headline,
            draft.State.ToString(),
            draft.Section,
            draft.OwnerName ?? draft.ChangedBy,
            draft.Changed,
            draft.Picture
        )
        {
            Draft = draft,
        };

    public static DeskRow FromArticle(ListedArticle article) =>
        new(
            $"article:{article.Id}:{ArticleOverview.FormatSeen(article.Version, article.State)}",
            $"/newsroom/articles/{article.Id}",
            article.Headline,
            article.State,
            string.Join(" / ", article.Section),
            article.Bylines is [] ? article.By ?? article.Source : string.Join(", ", article.Bylines),
            article.Stored,
            article.Picture
        )
        {
            Article = article,
        };

    public static DeskRow FromArticle(ArticleOverview current) => FromArticle(current.ToListed());
}
