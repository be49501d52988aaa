using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage.Releases;

/// <summary>
/// An article as the sender of its writes expects it. It knows only what was accepted, and nothing of the delivery.
/// </summary>
internal sealed class ReleaseModel(ReleaseSite site, string id, ReleaseModel? original, bool isDesk)
{
    private readonly List<Article> copies = [];
    private readonly HashSet<string> shownHeadlines = [];
    private bool isKilled;
    private int kills;
    private int? exemptedKill;
    private bool isRestricted;
    private bool wasPublic;
    private bool hasPlans;

    public string Id => id;

    private DateTimeOffset Now => site.Time.GetUtcNow();

    private bool IsWithdrawn => copies is [.., { Status: ArticleStatus.Withdrawn }];

    private bool WasWithdrawnBySource => !isDesk && copies.Exists(copy => copy.Status == ArticleStatus.Withdrawn);

    // A translation's own revival counts against the kill that its original had then, and against no later one.
    private bool FollowsKill => original is { isKilled: true } && exemptedKill != original.kills;

    /// <summary>Sends a version. Without an embargo it says that it has none, unless it leaves the field out.</summary>
    public void Post(int? embargoSeconds, string[]? restrictedTo, bool omitsEmbargo = false)
    {
        // The API rejects a text for a killed article, and holds a translation of an unknown one for review.
        if (isKilled || original?.copies is [])
            return;
        // A copy under embargo is only a plan of a public article, which the next copy may replace.
        var running = copies.FindLast(copy => copy.Status == ArticleStatus.Published)?.Embargo;
        var kept = omitsEmbargo && embargoSeconds is null && running > Now ? running : null;
        var hasEmbargo = embargoSeconds is not null || kept is not null;
        var mayBePlan = hasEmbargo && (wasPublic || copies.Exists(copy => !(copy.Embargo > Now)));
        Accept(
            article =>
                article with
                {
                    Embargo = embargoSeconds is { } seconds ? Now.AddSeconds(seconds) : null,
                    RestrictedTo = restrictedTo,
                    TranslationOf = original is null ? null : new OriginalLink { Id = original.Id, Version = 1 },
                },
            liftsEmbargo: embargoSeconds is null && !omitsEmbargo
        );
        copies[^1] = copies[^1] with { Embargo = copies[^1].Embargo ?? kept };
        hasPlans |= mayBePlan;
        if (restrictedTo is [])
            isRestricted = false;
        else if (restrictedTo is not null && !mayBePlan)
            isRestricted = true;
    }

    public void Withdraw()
    {
        if (!isKilled && copies is not [])
            Accept(article => article with { Status = ArticleStatus.Withdrawn });
    }

    public void SetKill(bool isKill)
    {
        var isKilledWithOriginal = wasPublic && FollowsKill;
        if (copies is [] || (isKilled == isKill && !isKilledWithOriginal))
            return;
        site.Order(id, order => isKill ? order with { Kill = new KillNotice() } : order with { Revive = true });
        isKilled = isKill;
        if (isKill)
            kills++;
        else
            exemptedKill = original?.kills;
    }

    public void Pin()
    {
        if (copies is not [])
            site.Order(id, order => order with { Pin = new PinOrder { Place = 1 } });
    }

    /// <summary>Schedules a headline. Ingestion passes an edit on only after the article's other writes.</summary>
    public async Task PlanAsync()
    {
        if (!isDesk || copies is [] || site.Waiting.Exists(write => ReleaseSite.GetArticleId(write) == id))
            return;
        var headline = $"Plan of {Now.ToUnixTimeMilliseconds()}";
        var planned = await site.EditAsync(
            id,
            "headline",
            article => article with { Headline = headline },
            Now.AddSeconds(10)
        );
        hasPlans |= planned.Ok;
    }

    /// <summary>
    /// Fails if a version gives readers a text that an accepted write forbids, and that they did not have.
    /// </summary>
    public void Check(StoredArticle next, StoredArticle? before)
    {
        var isFree = next.Article.RestrictedTo is null;
        var wasShown =
            before is { IsPublic: true }
            && before.Article.Headline == next.Article.Headline
            && (!isFree || before.Article.RestrictedTo is null);
        if (!next.IsPublic || wasShown)
            return;
        var shown = copies.Find(copy => copy.Headline == next.Article.Headline);
        // A restriction goes ahead while Ingestion is down, with the teaser of its own text.
        var takesReaders = site.IsIngestionDown && !isFree && before is { IsPublic: true, Article.RestrictedTo: null };
        Assert.False(isKilled && !takesReaders, "A killed text came out.");
        Assert.False(IsWithdrawn && !takesReaders, "A withdrawn text came out.");
        Assert.False(isRestricted && isFree, "A restricted text came out for all.");
        Assert.False(shown?.Embargo > Now, $"{id}: text {copies.IndexOf(shown!)} came out before its embargo.");
        // Neither the correction of a public article nor the revival of its text waits for a later one under embargo.
        var isNew = shownHeadlines.Add(next.Article.Headline);
        if (isNew && (!wasPublic || shown?.Embargo is not null) && !takesReaders)
            Assert.False(copies[^1].Embargo > Now, "A postponed text came out.");
        if (before is not { IsPublic: true })
            Assert.False(FollowsKill, "The translation of a killed article came back.");
        if (original is not null && !wasPublic)
        {
            Assert.False(original.isKilled, "The translation of a killed article came out.");
            var isEarly = !original.wasPublic && original.copies[^1].Embargo > Now && shown is { Embargo: null };
            Assert.False(isEarly, "A translation came out before its original.");
        }
        wasPublic = true;
    }

    /// <summary>
    /// Fails if the article is not as expected once all writes have arrived and all embargoes have ended.
    /// </summary>
    public async Task CheckEndAsync()
    {
        if (copies is [])
            return;
        var stored = (await site.FindAsync(id))!;
        Assert.Equal(isKilled || (wasPublic && FollowsKill), stored.Article.Kill is not null);
        if (isKilled || IsWithdrawn || FollowsKill)
            Assert.False(stored.IsPublic);
        // A translation stays off the site if its original was stopped while it waited.
        else if (original is null || (wasPublic && copies[^1].Embargo is null && !original.WasWithdrawnBySource))
            Assert.True(stored.IsPublic, "The article never came out.");
        if (stored.IsPublic && isRestricted)
            Assert.NotNull(stored.Article.RestrictedTo);
        if (stored.IsPublic && !hasPlans)
            Assert.Equal(copies[^1].Headline, stored.Article.Headline);
    }

    private void Accept(Func<Article, Article> change, bool liftsEmbargo = false) =>
        copies.Add(site.Accept(id, change, isDesk, liftsEmbargo).Article);
}
