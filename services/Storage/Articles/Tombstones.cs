using Broadsheet.Contracts;
using Broadsheet.Storage.Copies;

namespace Broadsheet.Storage.Articles;

/// <summary>Decides what stays of an erased article.</summary>
internal static class Tombstones
{
    /// <summary>The refusal to erase an article that is not killed.</summary>
    public static Problem DescribeNotKilled(string id) =>
        new($"Only a killed article can be erased. Kill it first: POST /api/articles/{id}/kill.", 409);

    /// <summary>The tombstone to store in place of <paramref name="current"/>.</summary>
    public static Result<StoredArticle> Create(StoredArticle? current, ArticleCommand.Erase erase, DateTimeOffset now)
    {
        var bare = new StoredArticle
        {
            Article = Erasure.CreateTombstone(erase.Id, now),
            StoredAt = now,
            Newest = new(now, now),
            FirstPublicVersion = 1,
            MediaToErase = erase.Media,
            Revision = (current?.Revision ?? 0) + 1,
        };
        if (erase is not { Cutoffs: null, RestoredExpiry: null })
            return Expire(bare, current, erase);
        if (!erase.KeepsKill)
            return bare;
        if ((erase.Restored ?? current) is not { Article.Kill: { } kill } killed)
            return DescribeNotKilled(erase.Id);
        // Ids and hashes stay, so that every later copy finds the tombstone. The kill's note may have names in it.
        return bare with
        {
            Article = bare.Article with
            {
                Kill = new KillNotice { Kind = kill.Kind },
                Language = killed.Article.Language,
                Edition = killed.Article.Edition,
                AlsoAs = killed.Article.AlsoAs,
            },
            Names = killed.Names,
            Others =
            [
                .. killed.Copies.Select(id => new SourceCopy(Erasure.CreateTombstone(id, now), bare.Newest, false)),
            ],
            FirstPublicVersion = killed.WasPublic || current?.WasPublic == true ? 1 : 0,
            ChangedBy = erase.By,
            ErasedMedia = [.. erase.Media.Union(killed.ErasedMedia ?? [])],
        };
    }

    private static Result<StoredArticle> Expire(StoredArticle bare, StoredArticle? current, ArticleCommand.Erase erase)
    {
        var now = bare.StoredAt;
        var mayExpire = erase.Cutoffs is { } cutoffs
            ? current is not null && ExpiryRules.MayExpire(current, cutoffs, now)
            : current is null || !ExpiryRules.IsHandledByDesk(current);
        if (!mayExpire)
            return new Problem($"Article {erase.Id} has a reason to stay.", 409);

        var item = erase.RestoredExpiry ?? ExpiredItem.From(current!);
        return bare with
        {
            Article = bare.Article with
            {
                Expires = now,
                Language = item.Language,
                Edition = item.Edition,
                AlsoAs = item.Copies,
            },
            // Without it, the time of expiry would be due for ever.
            StatusBeforeOrder = ArticleStatus.Withdrawn,
            Others =
            [
                .. item.Copies.Select(id => new SourceCopy(Erasure.CreateTombstone(id, now), bare.Newest, false)),
            ],
            FirstPublicVersion = item.WasPublic || current?.WasPublic == true ? 1 : 0,
            ErasedMedia = [.. erase.Media.Union(item.Media)],
            MediaToErase = current is null && erase.Media is [] ? null : erase.Media,
        };
    }
}
