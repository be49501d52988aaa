using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.SavedText;

/// <summary>
/// Reads an article's page that was saved as text. The meaning of a line follows from its form and place: the body has
/// sentences, while the lines around it are short and have no full stop. Each line that is removed is reported.
/// </summary>
public static class SavedTextReader
{
    /// <summary>Most characters that are read. Pages of newspapers have a tenth of this.</summary>
    public const int MaxLength = 250_000;

    private const int MaxLines = 20_000;
    private const int MaxLineEnds = 100_000;
    private const int MaxChanges = 50;

    /// <summary>Reads the article of a page, or says what is missing.</summary>
    public static Result<ArticleDraft> Read(string text)
    {
        if (IsBinary(text))
            return new Problem("The document is not text; send the page as plain text in UTF-8, or as text/html.");
        if (text.Length > MaxLength)
            return new Problem(
                $"The document has {text.Length:N0} characters; send one article's page of at most {MaxLength:N0}.",
                413
            );
        if (text.AsSpan().CountAny(SavedTextLines.LineEnds) > MaxLineEnds)
            return new Problem(
                $"The document has more than {MaxLineEnds:N0} line ends; send one article's page of at most {MaxLines:N0} lines.",
                413
            );

        var lines = SavedTextLines.SplitLines(text);
        if (lines.Count == 0)
            return new Problem(
                "The document is empty; send the text of an article's page, the headline above its paragraphs."
            );
        if (lines.Count > MaxLines)
            return new Problem(
                $"The document has {lines.Count:N0} lines; send one article's page of at most {MaxLines:N0}.",
                413
            );
        if (SavedTextHead.Read(lines) is not { } head)
            return new Problem(
                "No headline was found; the document needs one line for the headline above the paragraphs of the body."
            );
        var body = new SavedTextBody(lines[head.BodyStart..]);
        var draft = body.Read(head.Draft);
        if (string.IsNullOrEmpty(draft.Body))
            return new Problem("No body was found: below the headline there must be at least one paragraph.");
        List<string> removed = [.. head.Removed, .. body.Removed];
        foreach (var line in removed.Take(MaxChanges))
            draft = draft.AddRemoval("the line", line);
        if (removed.Count > MaxChanges)
            draft = draft.AddRemoval($"{removed.Count - MaxChanges} more lines, the last of them", removed[^1]);
        return draft
            .AddDoubt(AccessNotice.FindErrorPage(draft.Headline, body.Text)?.Detail)
            .AddDoubt(SavedTextFront.IsSectionFront(lines) ? SavedTextFront.Doubt : null) with
        {
            Section =
            [
                .. draft.Section.Where(name => !name.Equals(draft.SourceName, StringComparison.OrdinalIgnoreCase)),
            ],
            Language = LanguageDetector.Detect($"{draft.Headline}\n{body.Text}"),
            OtherTexts = head.Removed,
        };
    }

    // More than a few control characters or undecodable letters mean that this is not text. Line breaks and tabs do not
    // count.
    private static bool IsBinary(string text)
    {
        var odd = 0;
        foreach (var letter in text)
            if (
                letter == '\uFFFD'
                || (
                    char.IsControl(letter)
                    && letter is not ('\n' or '\r' or '\t' or '\f' or '\v' or '\u0085' or '\u001A')
                )
            )
                odd++;
        return odd > 3 && odd * 50 > text.Length || (text.Length < 200 && text.Contains('\0'));
    }
}
