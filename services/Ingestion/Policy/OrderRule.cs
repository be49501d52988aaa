using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Ingestion.Policy;

/// <summary>Recognises items that may be a kill or a message to editors, by the lists of <c>orders.json</c>.</summary>
internal static class OrderRule
{
    private const int MaxLineLength = 500;
    private const int MaxFirstLines = 6;
    private const int MaxSearchWords = 12;

    // A longer text is the new one, with an order about the old one above it.
    private const int MaxKillLength = 3_000;

    private static readonly Dictionary<string, string[]> Lists = PhraseList.ReadFile(
        typeof(OrderRule).Assembly,
        "orders.json"
    );
    private static readonly PhraseList Messages = new(Lists["messages"]);
    private static readonly PhraseList KillMarks = new(Lists["killMarks"]);
    private static readonly PhraseList KillLabels = new(Lists["killLabels"]);
    private static readonly PhraseList Addresses = new(Lists["addresses"]);
    private static readonly PhraseList KillVerbs = new(Lists["killVerbs"]);
    private static readonly PhraseList TextNouns = new(Lists["textNouns"]);

    /// <summary>The doubt about an item whose own type, genre or role is that of a message; null for others.</summary>
    public static string? CheckTypes(ArticleDraft draft) =>
        draft.Types.FirstOrDefault(type =>
            Lists["messageTypes"]
                .Contains(type[(type.LastIndexOfAny([':', '/']) + 1)..].Trim(), StringComparer.OrdinalIgnoreCase)
        )
            is { } found
            ? $"Its type is “{PlainText.Truncate(found, 40)}”, so it may be a message to editors."
            : null;

    /// <summary>The doubt about a headline that reads like a message or a slug; null for others.</summary>
    public static string? CheckHeadline(string? headline, AgencyProfile? profile)
    {
        if (headline is not { Length: <= MaxLineLength })
            return null;
        var words = Word.Split(headline);
        return Messages.IsAt(words, 0)
            || profile is not null
                && (profile.Advisories.IsIn(words) || HasLabel(headline, words, profile.AdvisoryLabels))
                ? "Its headline reads like a message to editors."
            : profile?.Slug.IsMatch(headline) == true ? "Its headline reads like a slug, not like a headline."
            : null;
    }

    /// <summary>The line by which an item may take another back; null if there is none.</summary>
    public static string? FindKill(ArticleDraft draft, AgencyProfile? profile)
    {
        var heads = draft.EditorNotes.Prepend(draft.Standfirst).Prepend(draft.Headline);
        return heads
            .Concat(FindFirstLines(draft))
            .OfType<string>()
            .FirstOrDefault(line =>
            {
                var words = line.Length <= MaxLineLength ? Word.Split(line) : [];
                var isForEditors = draft.EditorNotes.Contains(line) || Addresses.IsAt(words, 0);
                return words
                        .Index()
                        .Any(word => KillMarks.IsAt(words, word.Index) && (isForEditors || IsCapital(line, word.Item)))
                    || heads.Contains(line)
                        && (
                            HasLabel(line, words, KillLabels)
                            || profile is not null && HasLabel(line, words, profile.KillLabels)
                        )
                    || isForEditors && KillVerbs.IsIn(words) && TextNouns.IsIn(words)
                    || profile is not null && words.Length > 0 && profile.KillOrders.Match(words, 0) == words.Length;
            });
    }

    /// <summary>Searches that may find the article of a kill: for what it quotes, its slug, and its headline.</summary>
    public static IReadOnlyList<string> ListSearches(ArticleDraft draft)
    {
        var lines = draft.EditorNotes.Concat(FindFirstLines(draft)).Prepend(draft.Headline ?? "").ToList();
        var quotes = lines
            .Select(line => line.Split('“', '”', '„', '«', '»', '"'))
            .Where(parts => parts.Length > 2)
            .Select(parts => parts[1]);
        var slugs = lines
            .SelectMany(line => line.Split(' '))
            .Where(word => word.Trim('-').Contains('-') && char.IsUpper(word[0]));
        return
        [
            .. quotes
                .Concat(slugs)
                .Append(lines[0])
                .Select(ToSearch)
                .Where(search => search.Length > 0)
                .Distinct()
                .Take(3),
        ];
    }

    // Without the order's own words, and the codes of a slug: "BC-US--Ferry-Talks, KILL".
    private static string ToSearch(string text)
    {
        var words = Word.Split(text);
        var search = text.Select(sign => char.IsPunctuation(sign) || char.IsSymbol(sign) ? ' ' : sign).ToArray();
        foreach (var (at, word) in words.Index())
            if (
                KillMarks.IsAt(words, at)
                || KillLabels.IsAt(words, at)
                || word.Text is "withdrawal" or "withdrawn"
                || word.Text.Length == 2 && IsCapital(text, word) && text.AsSpan(word.End).StartsWith("-")
            )
                search.AsSpan(word.Start..word.End).Fill(' ');
        var kept = new string(search).ToLowerInvariant().Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return string.Join(' ', kept.Take(MaxSearchWords));
    }

    private static IEnumerable<string> FindFirstLines(ArticleDraft draft) =>
        TextBlocks
            .SplitLines(draft.Body?.Length < MaxKillLength ? draft.Body : null)
            .Where(line => line.Length <= MaxLineLength && !string.IsNullOrWhiteSpace(line))
            .Take(MaxFirstLines)
            .Select(line => HtmlCleaner.ExtractText(line))
            .OfType<string>();

    // "KILL: Bridge", "BC-Bridge, KILL", or the word alone. "KILL THE BILL" and "KILL-HEELS" have no label.
    private static bool HasLabel(string line, Word[] words, PhraseList labels) =>
        labels.Match(words, 0) is > 0 and var length
            && (
                length == words.Length
                || IsCapital(line, words[0])
                    && line[words[length - 1].End..words[length].Start] is var gap
                    && (gap.Trim().Length > 0 && gap != "-" || gap == "-" && !IsCapital(line, words[length]))
            )
        || words is [.., var before, var last]
            && labels.IsAt(words, words.Length - 1)
            && IsCapital(line, last)
            && line[before.End] == ',';

    private static bool IsCapital(string line, Word word) => line[word.Start..word.End].All(char.IsUpper);
}
