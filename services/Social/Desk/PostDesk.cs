using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Social.Accounts;
using Broadsheet.Social.Networks;
using Broadsheet.Social.Posts;
using Broadsheet.Stores.Connections;
using Microsoft.Extensions.Options;

namespace Broadsheet.Social.Desk;

/// <summary>Stores the choices and orders of editors.</summary>
internal sealed class PostDesk(
    AccountDirectory accounts,
    SocialPostStore posts,
    [FromKeyedServices(ServiceOptions.IngestionName)] ConnectionStore connections,
    StorageClient storage,
    IIntake intake,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private const int MaxTextLength = 20_000;
    private static readonly Problem NotNow = new Problem(
        "The post's state does not allow this now. Look at it again.",
        StatusCodes.Status409Conflict
    ).WithCode("outdated");
    private static readonly Problem NoAccount = new Problem("account: give the id of a connected social account.")
        .WithCode("unknownChoice")
        .At("account");

    /// <summary>An article may be unknown, because a choice is stored before the article that it is for.</summary>
    public async Task<Result<PostTarget>> FindAsync(string id, string? limit, CancellationToken cancellation)
    {
        if (!SocialPost.IsArticleId(id))
            return new Problem(
                "Give the id of an article: 16 small letters and digits.",
                StatusCodes.Status404NotFound
            );
        var refusal = limit is null ? null : await intake.CheckSectionAsync(id, limit, cancellation);
        if (refusal is { Status: not StatusCodes.Status404NotFound })
            return refusal;
        var all = await accounts.Records.ScanAsync(cancellation);
        if (all.Count == 0)
            return new PostTarget(id, null, limit, [], []);

        await connections.RunAsync(cancellation);
        var story = await storage.FindSettledStateAsync(id, cancellation).OrNullIfMissingAsync();
        id = story?.Article.Id ?? id;
        var known = await posts.ListAsync([id], cancellation);
        // Nothing tells the section of an unknown article, so its records belong to those who made them.
        if (refusal is not null && known.Any(post => post.Limit != limit))
            return SectionLimit.DescribeRefusal(limit!);
        return new PostTarget(id, story, limit, all, known);
    }

    public async Task<Problem?> ChooseAsync(
        PostTarget target,
        IReadOnlyList<SocialChoice> choices,
        bool isDryRun = false
    )
    {
        var first = choices.Select(choice => Check(target, choice)).FirstOrDefault(problem => problem is not null);
        if (first is not null || isDryRun)
            return first;
        var limit = target.Story is null ? target.Limit : null;
        var version = target.Story?.Article.Version ?? 0;
        foreach (var choice in choices)
        {
            if (!await posts.WakeAsync(SocialPost.Create(target.Id, choice.Account), Choose))
                return DescribeTooLate(target.Accounts.Single(account => account.Id == choice.Account));

            SocialPost? Choose(SocialPost post) =>
                PostOrders.IsTooLate(post, choice)
                    ? null
                    : PostOrders.Choose(post with { Limit = limit }, choice, version);
        }
        return null;
    }

    public async Task<Problem?> OrderAsync(PostTarget target, string accountId, SocialOrder order)
    {
        if (target.Accounts.FirstOrDefault(one => one.Id == accountId) is not { } account)
            return NoAccount with { Status = StatusCodes.Status404NotFound };
        if (order.Action is not { } action)
            return new("action: give Send, Replace, Delete, Link or ConfirmAbsent.");
        if (action is SocialAction.Send or SocialAction.Link && !target.Reaches(account, site.Value))
            return SectionLimit.DescribeRefusal(target.Limit!);
        var linked = TelegramClient.ParseLink(order.Url, account.Profile);
        if (action == SocialAction.Link && await CheckLinkAsync(target, account, linked) is { } wrongLink)
            return wrongLink;

        var hasToken = accounts.FindClient(account) is not null;
        var isDone = await posts.WakeAsync(target.GetPost(account), post =>
            PostOrders.ListActions(post, target.IsPublic, hasToken).Contains(action)
                ? PostOrders.Apply(post, action, linked, account, time.Now())
                : null
        );
        return isDone ? null : NotNow;
    }

    // A mistyped link would have another message overwritten, and the real post reported as removed.
    private async Task<Problem?> CheckLinkAsync(PostTarget target, SocialAccount account, RemotePost? linked)
    {
        if (
            target.GetPost(account).State != SocialState.Unknown
            || accounts.FindClient(account) is not TelegramClient telegram
        )
            return NotNow;
        if (linked is null)
            return new Problem($"url: give the link of a post in this channel, such as {account.Profile.Url}/123.")
                .WithCode("social.postUrl", ("channel", account.Profile.Url))
                .At("url");
        try
        {
            var isOwn = (await telegram.ReadTextAsync(linked)).Contains(
                SocialAccount.LinkPath + target.Id,
                StringComparison.Ordinal
            );
            return isOwn
                ? null
                : new Problem("url: that post does not link to this article.").WithCode("social.otherPost").At("url");
        }
        catch (NetworkException failure)
        {
            return new Problem($"url: the post could not be checked. {failure.Message}")
                .WithCode("social.failed", ("reason", failure.Message))
                .At("url");
        }
    }

    private Problem? Check(PostTarget target, SocialChoice? choice)
    {
        var account = target.Accounts.FirstOrDefault(one => one.Id == choice?.Account);
        if (choice is null || account is null || accounts.FindConnection(account) is null)
            return NoAccount;
        var post = target.GetPost(account);
        if (!post.IsWanted && !target.Reaches(account, site.Value))
            return SectionLimit.DescribeRefusal(target.Limit!);
        if (PostOrders.IsTooLate(post, choice))
            return DescribeTooLate(account);
        var text = PostOrders.CleanText(choice.Text ?? "");
        var link = account.GetLink(target.Id, site.Value);
        var room = account.Profile.MaxLength - $"\n\n{link}".Length;
        if (text.Length > MaxTextLength || !account.CreateWriter().Fits(text, link))
            return new Problem($"The text for {account.Profile.Name} is too long. There is room for {room} characters.")
                .WithCode("social.tooLong", ("account", account.Profile.Name), ("count", room))
                .At("text");
        return null;
    }

    private static Problem DescribeTooLate(SocialAccount account) =>
        new Problem(
            $"The post on {account.Profile.Name} has been sent or ended. Use its actions Delete and Send.",
            StatusCodes.Status409Conflict
        ).WithCode("social.sent", ("account", account.Profile.Name));
}
