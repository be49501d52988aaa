using Broadsheet.Contracts;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Retracts a translation with its original, since it makes the same claim. It gets a copy of the note, which follows
/// the original's until an editor translates it.
/// </summary>
internal static class TranslationRetraction
{
    /// <summary>The command for the translations of an article; null unless its retraction changes.</summary>
    public static ArticleCommand.FollowRetraction? CreateCommand(
        Article? before,
        Article after,
        ArticleCommand? cause = null
    )
    {
        var from = before?.FindRetraction();
        var to = after.FindRetraction();
        if (from?.Text == to?.Text || after.IsErased())
            return null;
        // A caller may retract the translations in any section, but rewords or removes the note only in its own.
        return new(after.Id, from, to)
        {
            RootId = (cause as ArticleCommand.FollowOriginal)?.RootId ?? after.Id,
            Sections = from is null ? null : cause?.Sections,
        };
    }

    public static StoredArticle Follow(
        StoredArticle stored,
        ArticleCommand.FollowRetraction command,
        DateTimeOffset now
    )
    {
        var article = stored.Article;
        if (article.TranslationOf?.Id != command.OriginalId)
            return stored;
        var notes = article.Notes.ToList();
        var place = command.From is null ? -1 : notes.FindIndex(command.From.IsSameAs);
        if (place >= 0 && command.To is not null)
            notes[place] = notes[place] with { Text = command.To.Text, Language = command.To.Language };
        else if (place >= 0)
            notes.RemoveAt(place);
        else if (command is { From: null, To: { } note } && !article.IsRetracted())
            notes.Add(Copy(note));
        else
            return stored;
        var changed = article with { Notes = notes, Updated = now > article.Updated ? now : article.Updated };
        return stored.Change(changed, null, "Follows the retraction of its original");
    }

    /// <summary>The wanted article, with the retraction of an original to which it is being linked.</summary>
    public static Article Inherit(Article? current, Article wanted, Article? original)
    {
        if (wanted.TranslationOf?.Id == current?.TranslationOf?.Id || wanted.IsRetracted())
            return wanted;
        return original?.FindRetraction() is { } note ? wanted with { Notes = [.. wanted.Notes, Copy(note)] } : wanted;
    }

    /// <summary>Tells the sender of a translation that it will be retracted; null if it will not.</summary>
    public static string? Describe(Article? before, Article after, Article sent) =>
        after.IsRetracted() && !sent.IsRetracted() && before?.IsRetracted() != true
            ? "The original is retracted, so the translation gets its retraction."
            : null;

    // The changed paragraphs and the version are the original's own.
    private static ArticleNote Copy(ArticleNote note) => note with { Version = 0, ShowChanges = null, Changes = null };
}
