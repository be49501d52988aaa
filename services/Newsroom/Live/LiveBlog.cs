using Broadsheet.Contracts;

namespace Broadsheet.Newsroom.Live;

/// <summary>An article of the kind <see cref="ArticleKind.Live"/>.</summary>
/// <param name="Id">Id of the article.</param>
/// <param name="Headline">Its headline.</param>
/// <param name="State"><c>live</c> or <c>ended</c> while it is public, otherwise the article's state.</param>
/// <param name="Path">Path of the readers' page.</param>
public sealed record LiveBlog(string Id, string Headline, string State, string? Path)
{
    public bool IsRunning => State == "live";

    public bool IsPublic => State is "live" or "ended";

    public static string GetState(string articleState, bool hasEnded) =>
        articleState != ArticleStates.Published ? articleState
        : hasEnded ? "ended"
        : "live";
}
