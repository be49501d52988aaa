using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.SavedText;

/// <summary>
/// Reads an article's page that was saved as text. The meaning of a line follows from its form and place: the body has
/// sentences, while the lines around it are short and have no full stop. No rule is made for a certain newspaper.
/// </summary>
public static class SavedTextReader
{
    /// <summary>Most characters that are read. Pages of newspapers have a tenth of this.</summary>
    public const int MaxLength = 250_000;

    private const int MaxLines = 20_000;
    private const int MaxLineEnds = 100_000;

    /// <summary>Reads the article of a page, or says what is missing.</summary>
    public static Result<ArticleDraft> Read(string text)
    {
        if (string.IsNullOrWhiteSpace(text))
            return new Problem(
                "The document is empty; send the text of an article's page, the headline above its paragraphs."
            );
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
        if (SavedTextFront.IsSectionFront(lines))
            return SavedTextFront.Refusal;
        var head = SavedTextHead.Read(lines);
        if (head.Headline is null)
            return new Problem(
                "No headline was found; the document needs one line for the headline above the paragraphs of the body."
            );
        var body = SavedTextBody.Read(lines, head.BodyStart, head.Headline);
        if (body.Html.Length == 0 && head.Standfirst is null && head.Pictures.Count == 0)
            return new Problem(
                "No body was found: below the headline there must be at least one paragraph that ends like a sentence."
            );
        if (AccessNotice.FindErrorPage(head.Headline, body.Text) is { } error)
            return error;
        var prose = $"{head.Headline}\n{body.Text}";
        return new ArticleDraft
        {
            Headline = head.Headline,
            Section = head.Section.Where(name => !IsSourceName(name, body.SourceName)).ToList(),
            Standfirst = head.Standfirst,
            Bylines = head.Bylines,
            Dateline = head.Dateline,
            FirstPublished = head.Published ?? body.Published,
            Updated = head.Updated ?? body.Updated,
            Pictures = [.. head.Pictures, .. body.Pictures],
            Body = body.Html,
            Topics = body.Topics,
            Language = LanguageDetector.Detect(prose),
            SourceName = body.SourceName,
            Rights = body.Rights,
            AlternateAddresses = body.Addresses,
        };
    }

    /// <summary>A picture without an address, of which the page only has the caption.</summary>
    public static Picture CreatePicture(string? caption, string? credit) =>
        new() { Caption = caption, Credit = credit };

    private static bool IsSourceName(string name, string? source) =>
        source is not null && string.Equals(name, source, StringComparison.OrdinalIgnoreCase);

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
