using Broadsheet.Contracts;
using Broadsheet.Hosting;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Kills a translation that readers have had with its original, and revives it with the original. An order on the
/// translation itself counts for more: its own kill outlasts the original's revival, and its own revival outlasts an
/// earlier kill of the original. <see cref="TranslationHold"/> stops translations that were never public.
/// </summary>
internal static class TranslationKill
{
    /// <summary>The translation as the kill or the revival of its original leaves it.</summary>
    public static StoredArticle Follow(StoredArticle stored, StoredArticle original, DateTimeOffset now)
    {
        if (original.Article.Kill is not null)
            return Kill(stored, original, now);
        if (stored.KilledWithOriginal is null)
            return stored;
        var revived = stored.Change(
            stored.Article with
            {
                Kill = null,
            },
            original.ChangedBy,
            "Revived with its original"
        );
        return revived with { KilledWithOriginal = null };
    }

    /// <summary>Keeps a translation from returning to the site while its original is killed, or about to be.</summary>
    public static StoredArticle Inherit(
        StoredArticle? current,
        StoredArticle wanted,
        ArticleCommand? command,
        DateTimeOffset now
    ) =>
        current is { IsPublic: false } && command?.OriginalState is { Article.Kill: not null } original
            ? Kill(wanted, original, now)
            : wanted;

    private static StoredArticle Kill(StoredArticle stored, StoredArticle original, DateTimeOffset now)
    {
        var ordered = original.KilledWithOriginal ?? original.KillOrdered ?? DateTimeOffset.UnixEpoch;
        var isKilledByItself = stored is { Article.Kill: not null, KilledWithOriginal: null };
        if (!stored.WasPublic || isKilledByItself || !StoredTimes.Follows(ordered, stored.KillOrdered, now))
            return stored;
        if (stored.Article.Kill == original.Article.Kill && stored.KilledWithOriginal == ordered)
            return stored;
        var killed = stored.Article with { Kill = original.Article.Kill, Pin = null, PinnedUntil = null };
        return stored.Change(killed, original.ChangedBy, "Killed with its original") with
        {
            KilledWithOriginal = ordered,
        };
    }
}
