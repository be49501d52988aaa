using Broadsheet.Clients.Rendering;
using Broadsheet.Clients.Storage;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Site;
using Broadsheet.Site.Pictures;
using Broadsheet.Social.Accounts;
using Broadsheet.Social.Posts;
using Microsoft.Extensions.Options;

namespace Broadsheet.Social.Desk;

/// <summary>Describes posts to editors and to kill reports.</summary>
internal sealed class PostReporter(
    AccountDirectory accounts,
    SocialPostStore posts,
    StorageClient storage,
    RenderingServiceClient rendering,
    IOptions<SiteOptions> site
)
{
    /// <summary>The posts of the stored article, or those that a draft of it would have.</summary>
    public async Task<List<SocialPostReport>> ListAsync(
        PostTarget target,
        Article? draft,
        CancellationToken cancellation
    )
    {
        var article = draft is null ? target.Story?.Article : draft with { Status = ArticleStatus.Published };
        var listed = target.Accounts.Where(IsListed).OrderBy(account => account.Network).ToList();
        var hasText = listed.Count > 0 && article?.Status == ArticleStatus.Published;
        var brief = hasText
            ? await rendering.CreateBriefAsync(article!, cancellation).OrNullIfUnavailableAsync()
            : null;
        return listed.ConvertAll(account => Describe(target, account, article, brief));

        bool IsListed(SocialAccount account)
        {
            var post = target.GetPost(account);
            if (accounts.FindConnection(account) is null)
                return post.MayExist || post.Removed is not null;
            return post.State != SocialState.None
                || (target.Reaches(account, site.Value) && (article is null || account.Covers(article, site.Value)));
        }
    }

    /// <summary>The posts of a killed article, or those that still show a killed picture.</summary>
    public async Task<IReadOnlyList<OutsideCopy>> ListCopiesAsync(string id, CancellationToken cancellation)
    {
        var copies = await DoubtAsync(id, cancellation);
        var known = Rendition.IsMediumId(id)
            ? await posts.ListShowingAsync(id, cancellation)
            : await posts.ListAsync([id], cancellation);
        foreach (var post in known)
        {
            if (await accounts.Records.FindAsync(post.AccountId, cancellation) is not { } account)
                continue;
            var hasToken = accounts.FindClient(account) is not null;
            // A sender that has not seen the kill yet may be about to post.
            var mayAppear =
                post.IsWanted && (account.HasOpenGap || (hasToken && (post.Due ?? post.Queued) is not null));
            var isStuck =
                !hasToken
                || post.State is SocialState.Unknown or SocialState.NeedsPerson
                || account is { HasOpenGap: true, Error: not null };
            var name = $"{account.Network} {account.Profile.Name}";
            if (post.MayExist || mayAppear)
                copies.Add(new(name, GetUrl(post, account), null, isStuck));
            else if (post.Removed is not null)
                copies.Add(new(name, post.Url!, post.Removed, false));
        }
        return copies;
    }

    // Any article may have been posted between a backup and its restore.
    // Returns the accounts that cannot be judged now.
    private async Task<List<OutsideCopy>> DoubtAsync(string id, CancellationToken cancellation)
    {
        var restored = (await accounts.ListAsync(null, cancellation)).FindAll(account =>
            account.UnknownUntil is not null
        );
        if (restored.Count == 0 || !SocialPost.IsArticleId(id))
            return [];
        var story = await storage.FindStateAsync(id, cancellation).CatchOutageAsync();
        if (story.Problem is { Status: not StatusCodes.Status404NotFound })
            return restored.ConvertAll(account => new OutsideCopy(
                account.Profile.Name,
                account.Profile.Url,
                null,
                false
            ));
        foreach (var account in story.Value is { State: ArticleStates.Killed, WasPublic: true } ? restored : [])
            await posts.WakeAsync(SocialPost.Create(id, account.Id), post =>
                PostRules.Doubt(post, story.Value!.Article, account)
            );
        return [];
    }

    private static string GetUrl(SocialPost post, SocialAccount account) =>
        post.Remotes.Count == 0 ? account.Profile.Url : (post.Root ?? post.Remotes[0]).Url;

    private SocialPostReport Describe(PostTarget target, SocialAccount account, Article? article, SocialBrief? brief)
    {
        var post = target.GetPost(account);
        var hasToken = accounts.FindClient(account) is not null;
        var isNews =
            target.Story is not { WasPublic: true }
            || (account.Mode == PostingMode.Breaking && target.Story.Article.Urgency != 1);
        var isTaken = isNews && article is not null && account.Takes(article, site.Value);
        var notes = target.Story?.Article.Notes ?? [];
        return new(account.Id, account.Network, account.Profile.Name, post.State)
        {
            IsChosen = !post.IsEnded && (post.IsChosen ?? (post.IsAutomatic || isTaken)),
            IsOpen = !post.IsEnded && !post.MayExist,
            Text = post.Text,
            NeedsReview =
                post is { Text: not null, IsWanted: true }
                && notes.Any(note => note.Kind != ArticleNoteKind.Update && note.Version > post.TextVersion),
            Preview = brief is null
                ? null
                : account.CreateWriter().Compose(brief, post.Text, account.GetLink(target.Id, site.Value, brief)),
            Url = post.MayExist ? GetUrl(post, account) : null,
            Error = hasToken ? post.Error : AccountDirectory.NoToken,
            Actions = PostOrders.ListActions(post, target.IsPublic, hasToken),
        };
    }
}
