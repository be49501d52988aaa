using AngleSharp.Dom;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Ingestion.Policy;

/// <summary>Takes an agency's slugs, notes, codes and sign-offs out of its item, and lists each.</summary>
internal static class AgencyConventions
{
    private const int MaxHeadBlocks = 5;
    private const int MaxSignOffs = 4;
    private const int MaxNoteLength = 600;
    private const int MaxBylineLength = 120;

    public static ArticleDraft Apply(ArticleDraft draft, AgencyProfile profile)
    {
        if (
            profile.HeadlinePrefix.Match(draft.Headline ?? "") is { Success: true } prefix
            && prefix.Length < draft.Headline!.Length
        )
            draft = draft.AddRemoval("from the headline the prefix", prefix.Value) with
            {
                Headline = draft.Headline[prefix.Length..].Trim(),
            };
        if (
            draft.Standfirst is { } standfirst
            && (profile.Slug.IsMatch(standfirst) || profile.HeadlinePrefix.Replace(standfirst, "") == draft.Headline)
        )
            draft = draft.AddRemoval("the slug", standfirst) with { Standfirst = null };
        if (draft.Body is { } html && HtmlCleaner.Parse(html) is { Ok: true, Value.Body: { } body })
        {
            var count = draft.Changes.Count + draft.EditorNotes.Count;
            draft = RemoveInlineCodes(RemoveSignOffs(RemoveHead(draft, body, profile), body, profile), body, profile);
            if (draft.Changes.Count + draft.EditorNotes.Count > count)
                draft = draft with { Body = body.InnerHtml.Trim() };
        }
        return draft with { Bylines = [.. draft.Bylines.Select(CapitalName.ToMixedCase)] };
    }

    private static ArticleDraft RemoveHead(ArticleDraft draft, IElement body, AgencyProfile profile)
    {
        // The last block stays whatever it is, so that an article never ends up empty.
        foreach (var (block, text) in TextBlocks.Find(body).Take(MaxHeadBlocks + 1).SkipLast(1).ToList())
        {
            if (
                text.Length <= MaxNoteLength && profile.Notes.IsAt(Word.Split(text), 0)
                || FindBracketNote(text, profile) == text
            )
                draft = draft with { EditorNotes = [.. draft.EditorNotes, text] };
            else if (profile.Slug.IsMatch(text) || IsDeskLine(block, draft.SourceName))
                draft = draft.AddRemoval("the slug", text);
            else if (ReadByline(text) is { Count: > 0 } names)
                draft = draft with
                {
                    Bylines = names,
                    Changes = [.. draft.Changes, $"Moved “{text}” from the text to the byline."],
                };
            else
                break;
            block.Remove();
        }
        // "(Adds fares)" before the first sentence.
        if (
            body.Descendants<IText>().FirstOrDefault(node => !string.IsNullOrWhiteSpace(node.Data)) is { } first
            && FindBracketNote(first.Data.TrimStart(), profile) is { } note
            && HtmlCleaner.ExtractText(body) != note
        )
        {
            first.Data = first.Data.TrimStart()[note.Length..].TrimStart();
            draft = draft with { EditorNotes = [.. draft.EditorNotes, note] };
        }
        return draft;
    }

    // "<span>Trafik</span><span>TT</span>": the desk and the agency above the text.
    private static bool IsDeskLine(IElement block, string? agency) =>
        block is { Children: [var desk, var last] }
        && last.TextContent == agency
        && block.TextContent.Trim() == desk.TextContent + agency;

    private static string? FindBracketNote(string text, AgencyProfile profile) =>
        text is ['(', ..]
        && text.IndexOf(')') is > 0 and < MaxNoteLength and var end
        && profile.BracketNotes.IsAt(Word.Split(text[..end]), 0)
            ? text[..(end + 1)]
            : null;

    private static IReadOnlyList<string> ReadByline(string text) =>
        text.Length <= MaxBylineLength && !text.EndsWith('.')
            ? [.. BylineParser.ParseLine(text, bare: false).Names.Where(name => !NewsAgency.IsAgencyOrDesk(name))]
            : [];

    private static ArticleDraft RemoveSignOffs(ArticleDraft draft, IElement body, AgencyProfile profile)
    {
        foreach (var (block, text) in TextBlocks.Find(body).Skip(1).Reverse().Take(MaxSignOffs).ToList())
        {
            var isSignOff =
                text.Length <= MaxNoteLength
                && (
                    profile.SignOff.IsMatch(text)
                    || Word.Split(text) is { Length: > 0 } words
                        && profile.SignOffWords.Match(words, 0) == words.Length
                        && !text.EndsWith('.')
                    || NewsAgency.Find(text.Trim('=')) is not null
                );
            if (!isSignOff)
                break;
            draft = draft.AddRemoval("the sign-off", text);
            block.Remove();
        }
        return draft;
    }

    private static ArticleDraft RemoveInlineCodes(ArticleDraft draft, IElement body, AgencyProfile profile)
    {
        var codes = new List<string>();
        foreach (var node in body.Descendants<IText>())
            node.Data = profile.InlineCode.Replace(node.Data, code =>
            {
                codes.Add(code.Value.Trim());
                return "";
            });
        return codes.Count == 0 ? draft : draft.AddRemoval("the codes", string.Join(' ', codes));
    }
}
