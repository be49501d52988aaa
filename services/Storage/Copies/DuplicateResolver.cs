using Broadsheet.Contracts;
using Broadsheet.Site.Terms;
using Broadsheet.Storage.Articles;
using Microsoft.Extensions.Options;

namespace Broadsheet.Storage.Copies;

/// <summary>
/// Finds the article that a new copy belongs to. Each copy claims its names (address, guid) and its text as keys before
/// it is stored. Of concurrent copies, in any process, one gets each key and the others join it.
/// </summary>
internal sealed class DuplicateResolver(
    IArticleStore store,
    ArticleEditor editor,
    IOptions<StorageOptions> options,
    TimeProvider time
)
{
    private const int MaxSimilar = 16;
    private const string NamePrefix = "name:";
    private const string TextPrefix = "words:";
    private static readonly DateTimeOffset ForEver = new(9999, 1, 1, 0, 0, 0, TimeSpan.Zero);

    // A copy that holds a key must be stored within 40 lookups (one second). After that its process counts as stopped;
    // the copy is delivered again and joins then.
    private static readonly TimeSpan LookupInterval = TimeSpan.FromMilliseconds(25);

    /// <summary>Looks up the articles that a new copy repeats.</summary>
    public async Task<CopyMatch> FindExistingAsync(
        ArticleReceived received,
        Lazy<TextSignature> signature,
        CancellationToken cancellation
    )
    {
        var article = received.Article;
        var keys = GetKeys(received, signature);
        CopyConflict? conflict = null;
        DateTimeOffset? embargo = null;
        while (keys.Count > 0 && await ClaimKeysAsync(keys, article.Id, null, cancellation) is { } claim)
        {
            if (await store.WaitForAsync(claim.Holder, LookupInterval, cancellation) is { } holder)
            {
                var holderArticle = await editor.UpgradeAsync(holder, cancellation);
                // Joining would change an article that the sender's key does not reach.
                if (
                    holderArticle.Article.Kill is null
                    && !SectionLimit.Includes(received.Origin?.Sections, holderArticle.Article)
                )
                    break;
                if (holderArticle.Has(article.Id) || CopyRules.CanJoin(holderArticle, article, time.Now()))
                    return new(holderArticle);
                if (!IsName(claim.Key))
                    embargo = OmittedEmbargo.FindEndOfSameText(holderArticle, received);
                if (IsName(claim.Key) && CopyRules.IsEligible(holderArticle, article, time.Now()))
                    conflict ??= CopyConflictDetector.CreateJoinConflict(holderArticle, claim.Holder, received);
                // A source that named another's address first must not block its owner. The key goes to the owner.
                if (IsName(claim.Key) && SourceRank.FromCopy(received).Outranks(holderArticle.RankOf(claim.Holder)))
                    await ClaimKeysAsync([claim.Key], article.Id, claim.Holder, cancellation);
            }
            else
                await ClaimKeysAsync([claim.Key], article.Id, claim.Holder, cancellation);
            keys = [.. keys.SkipWhile(key => key != claim.Key).Skip(1)];
        }
        return new(await FindKilledOriginalAsync(received, signature, cancellation), conflict, embargo);
    }

    /// <summary>
    /// For each new copy, the article that it would join if that is killed or has other readers, else null. Claims
    /// nothing.
    /// </summary>
    public async Task<StoredArticle?[]> FindObstaclesAsync(
        IReadOnlyList<ArticleReceived> copies,
        CancellationToken cancellation
    )
    {
        var signatures = copies
            .Select(copy => new Lazy<TextSignature>(() => TextSignature.FromArticle(copy.Article)))
            .ToList();
        var keys = copies.Zip(signatures, GetKeys).ToList();
        var claims = await store.CopyIndex.FindClaimsAsync([.. keys.SelectMany(own => own)], cancellation);
        return await Task.WhenAll(
            copies.Select(
                async (copy, index) =>
                {
                    foreach (var claim in claims.Where(claim => keys[index].Contains(claim.Key)))
                        if (
                            await editor.FindAsync(claim.Holder, cancellation) is { } holder
                            && (holder.Article.Kill is not null || HasOtherReaders(holder, claim, copy))
                            && CopyRules.CanJoin(holder, copy.Article, time.Now())
                        )
                            return holder;
                    return await FindKilledOriginalAsync(copy, signatures[index], cancellation);
                }
            )
        );
    }

    private bool HasOtherReaders(StoredArticle holder, StoredClaim claim, ArticleReceived copy) =>
        RestrictionConflicts.Exists(holder.Article, copy.Article)
        && claim.Seen >= time.Now() - options.Value.CopiesWithin
        && SectionLimit.Includes(copy.Origin?.Sections, holder.Article);

    // Another source's near copy must not undo a kill. The desk and the same source may replace a killed story by a
    // corrected one, which is a near copy too.
    private async Task<StoredArticle?> FindKilledOriginalAsync(
        ArticleReceived received,
        Lazy<TextSignature> signature,
        CancellationToken cancellation
    )
    {
        var copy = received.Article;
        if (
            received.Origin is { IsDesk: true }
            || copy.Status == ArticleStatus.Withdrawn
            || !signature.Value.IsComparable
        )
            return null;
        var similar = await store.CopyIndex.FindSimilarAsync(
            signature.Value.GetBands(),
            copy.Id,
            time.Now() - options.Value.CopiesWithin,
            MaxSimilar,
            cancellation
        );
        var killed = (similar.Count == 0 ? [] : await store.FindAllAsync(similar, cancellation)).FirstOrDefault(other =>
            other.Article.Kill is not null
            && !CopyRules.IsSameSource(other.Article.Source, copy.Source)
            && CopyRules.CanJoin(other, copy, time.Now())
        );
        return killed is null ? null : await editor.UpgradeAsync(killed, cancellation);
    }

    /// <summary>
    /// Transfers the text key of a split copy to the article that it became, so that later copies join that one.
    /// </summary>
    public Task TransferTextKeyAsync(
        SourceCopy copy,
        TextSignature signature,
        string previousHolder,
        CancellationToken cancellation
    ) =>
        signature.IsComparable
            ? ClaimKeysAsync([TextPrefix + signature.Key], copy.Article.Id, previousHolder, cancellation)
            : Task.CompletedTask;

    /// <summary>Claims the keys of an article's new version, so that later copies of it are recognised.</summary>
    public Task ClaimNewKeysAsync(
        ArticleReceived received,
        Lazy<TextSignature> signature,
        CancellationToken cancellation
    ) =>
        Task.WhenAll(
            GetKeys(received, signature).Select(key => ClaimKeysAsync([key], received.Article.Id, null, cancellation))
        );

    /// <summary>
    /// Keeps the names and the text of a killed article for ever, so that a copy that any source sends later joins it.
    /// </summary>
    public async Task KeepKeysAsync(StoredArticle killed, CancellationToken cancellation)
    {
        var signature = TextSignature.FromArticle(killed.Article);
        foreach (
            var key in killed
                .Names.Select(name => NamePrefix + name)
                .Concat(signature.IsComparable ? [TextPrefix + signature.Key] : [])
        )
            await store.CopyIndex.ClaimKeysAsync([key], killed.Id, time.Now(), ForEver, null, cancellation);
    }

    private Task<CopyClaim?> ClaimKeysAsync(
        IReadOnlyList<string> keys,
        string id,
        string? replaceableHolder,
        CancellationToken cancellation
    ) =>
        store.CopyIndex.ClaimKeysAsync(
            keys,
            id,
            time.Now() - options.Value.CopiesWithin,
            time.Now(),
            replaceableHolder,
            cancellation
        );

    private static IReadOnlyList<string> GetKeys(ArticleReceived received, Lazy<TextSignature> signature)
    {
        if (received.Article.Status == ArticleStatus.Withdrawn)
            return [];
        return
        [
            .. received.Article.Names.Select(name => NamePrefix + name).Order(StringComparer.Ordinal),
            .. signature.Value.IsComparable ? [TextPrefix + signature.Value.Key] : Array.Empty<string>(),
        ];
    }

    private static bool IsName(string key) => key.StartsWith(NamePrefix, StringComparison.Ordinal);
}
