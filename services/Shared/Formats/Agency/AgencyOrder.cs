using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>An agency's orders on an item: kill, withhold and expiry.</summary>
public static class AgencyOrder
{
    /// <summary>Sorts versions that arrive together. The last counts; of equally old ones that is an order.</summary>
    public static (DateTimeOffset Updated, bool IsOrder) GetPrecedence(Article article) =>
        (article.Updated, article.Status == ArticleStatus.Withdrawn);

    /// <summary>Marks an order without a time of change for Storage; null for any other draft.</summary>
    public static CopyOrigin? FindOrigin(ArticleDraft draft) =>
        draft is { Status: ArticleStatus.Withdrawn, Updated: null }
            ? new CopyOrigin { IsOpenOrder = true, IsUndated = draft is { IsWithheld: true, FirstPublished: null } }
            : null;

    /// <summary>The draft of a kill or a withholding. It has no other fields, so their flaws cannot stop it.</summary>
    /// <param name="guid">The item's id.</param>
    /// <param name="headline">Its headline, which helps the desk if the id matches no article.</param>
    /// <param name="time">Time of the order, if newer versions overrule it.</param>
    /// <param name="isWithheld">Whether a usable version may follow.</param>
    internal static ArticleDraft Create(string? guid, string? headline, string? time, bool isWithheld) =>
        new()
        {
            Guid = guid,
            Status = ArticleStatus.Withdrawn,
            IsWithheld = isWithheld,
            Headline = PlainText.ToLine(headline, 200),
            Updated = DateParser.Parse(time),
        };

    /// <summary>Adds the embargo, doubts and notes of its package, mail or picture, except to an order.</summary>
    internal static ArticleDraft AddReleaseAround(this ArticleDraft draft, ArticleDraft other) =>
        draft.Status == ArticleStatus.Withdrawn ? draft : draft.AddReleaseOf(other with { Types = [], Changes = [] });

    /// <summary>Adds an expiry; the earliest counts. A date without a time includes that whole day.</summary>
    internal static ArticleDraft AddExpiry(ArticleDraft draft, string field, params IEnumerable<string?> times)
    {
        if (draft.Status == ArticleStatus.Withdrawn)
            return draft;
        foreach (var text in times.Select(time => PlainText.ToLine(time, 100)).OfType<string>())
        {
            // Programs write the ends of their calendar for "never".
            if (text[..Math.Min(text.Length, 4)] is "0000" or "0001" or "9999")
                continue;
            if (DateParser.Parse(text) is not { } end)
                return draft.AddDoubt($"{field}: the expiry, “{text}”, cannot be read as a time.");
            if (end.TimeOfDay == TimeSpan.Zero && text.Count(char.IsDigit) <= "yyyymmdd".Length)
                end = end.AddDays(1);
            draft = draft with { Expires = draft.Expires < end ? draft.Expires : end };
        }
        return draft;
    }
}
