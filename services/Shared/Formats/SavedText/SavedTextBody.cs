using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;
using static Broadsheet.Formats.Text.SavedTextLines;
using LineKind = Broadsheet.Formats.Text.BoilerplateClassifier.LineKind;

namespace Broadsheet.Formats.SavedText;

/// <summary>
/// Reads the body of a page saved as text and the page's foot below it. Every sentence stays, wherever it stands. Short
/// lines stay too, unless they are furniture, links under the heading of a box, or part of the foot.
/// </summary>
internal sealed partial class SavedTextBody(List<string> lines)
{
    private const int MaxLinkWords = 10;
    private const int MaxCaptionWords = 90;

    private readonly List<string> kept = [];

    /// <summary>Lines that are in no field of the draft.</summary>
    public List<string> Removed { get; } = [];

    /// <summary>The body as plain text.</summary>
    public string Text => string.Join('\n', kept);

    /// <summary>The picture of a line that is marked as a caption, by a label or a credit; null for others.</summary>
    public static Picture? ReadCaption(string line)
    {
        var label = CaptionLabel().Match(line);
        var (caption, credit) = PictureCreditParser.SplitCaption(line[label.Length..], out var isMarked);
        return caption is not null && (label.Success || isMarked) && CountWords(line) <= MaxCaptionWords
            ? new Picture { Caption = caption, Credit = credit }
            : null;
    }

    /// <summary>Adds the body, its captions and what the foot tells to the draft of the head.</summary>
    public ArticleDraft Read(ArticleDraft draft)
    {
        var kinds = lines.Select(ClassifyLine).ToList();
        var last = FindLastSentence(kinds);
        var pictures = new List<Picture>(draft.Pictures);
        string? doubt = null;
        var isInBox = false;
        var at = 0;
        for (; at < lines.Count && (at <= last || kept.Count == 0 || !StartsFoot(at, kinds[at])); at++)
        {
            var (line, kind) = (lines[at], kinds[at]);
            var isSentence = IsSentence(line);
            var isHeading = !isSentence && at < last && IsHeading(line, kind);
            if (isHeading && !IsRightsOrCredit(line) && IsAboveOtherText(at, last))
            {
                doubt ??=
                    $"The text below “{PlainText.ToLine(line, 100)}” may be comments or teasers of other articles.";
                kind = LineKind.None;
            }
            isInBox = isInBox ? !IsText(line) : isHeading && kind == LineKind.LinkBoxHeading;
            if (at < last && ReadCaption(line) is { } picture)
                pictures.Add(picture);
            else if (
                isInBox
                || (
                    (kept.Count > 0 || at < last)
                    && (at > last || !isSentence)
                    && (kind != LineKind.None || IsRightsOrCredit(line) || !line.Any(char.IsLetterOrDigit))
                )
            )
                Removed.Add(line);
            else
                kept.Add(line);
        }
        return ReadFoot(at, draft.AddDoubt(doubt) with { Body = WriteHtml(), Pictures = pictures });
    }

    // The rest of a wrapped sentence is no label, whatever its words.
    private LineKind ClassifyLine(string line, int at) =>
        at > 0 && char.IsLower(line[0]) && !BoilerplateClassifier.IsSentenceEnd(lines[at - 1])
            ? LineKind.None
            : SavedTextFurniture.Classify(line);

    private int FindLastSentence(List<LineKind> kinds)
    {
        var last = lines.Count - 1;
        while (last >= 0 && (kinds[last] != LineKind.None || !IsText(lines[last]) || IsSmallPrint(last)))
            last--;
        return last;
    }

    // A short question may be the headline of another article.
    private static bool IsText(string line) =>
        BoilerplateClassifier.IsSentenceEnd(line)
            ? line[^1] is not ('?' or '!') || CountWords(line) > MaxLinkWords
            : IsSentence(line);

    // "Comments (12)" has the words of a button.
    private static bool IsHeading(string line, LineKind kind) =>
        kind is LineKind.LinkBoxHeading or LineKind.EndOfArticle
        || (kind == LineKind.ShareButtons && line.Any(char.IsDigit));

    /// <summary>Whether a line is a copyright notice, or a credit that names itself as one of a picture.</summary>
    public static bool IsRightsOrCredit(string line) =>
        SavedTextFurniture.IsRights(line)
        || (!IsText(line) && PictureCreditParser.SplitCaption(line, out var isMarked).Caption is null && isMarked);

    private bool IsSmallPrint(int at) =>
        SavedTextFurniture.IsRights(lines[at])
        || TopicLine().IsMatch(lines[at])
        || AlternateAddressParser.Parse(lines, at, out _).Count > 0;

    private bool StartsFoot(int at, LineKind kind) =>
        kind is not (LineKind.None or LineKind.Ignorable) || IsSmallPrint(at);

    // An article continues below a box with links and then paragraphs in a row. Comments and teasers do not.
    private bool IsAboveOtherText(int heading, int last)
    {
        var below = lines.Skip(heading + 1).Take(Math.Min(last - heading, 40)).Select(IsText).ToList();
        return kept.Count > 0
            && (below[0] || (below.Count(isText => isText) > 2 && !below.Zip(below.Skip(1)).Contains((true, true))));
    }

    private ArticleDraft ReadFoot(int start, ArticleDraft draft)
    {
        for (var at = start; at < lines.Count; at++)
        {
            var line = lines[at];
            if (
                draft.AlternateAddresses.Count == 0
                && AlternateAddressParser.Parse(lines, at, out var count) is [_, ..] addresses
            )
            {
                var owner = AlternateAddressParser.FindOwner(line);
                draft = draft with { AlternateAddresses = addresses, SourceName = owner ?? draft.SourceName };
                Removed.AddRange(lines.GetRange(at, count));
                at += count - 1;
            }
            else if (draft.Rights is null && SavedTextFurniture.IsRights(line))
                draft = draft with
                {
                    Rights = line,
                    SourceName = draft.SourceName ?? SavedTextFurniture.FindRightsOwner(line),
                };
            else if (draft.Topics.Count == 0 && TopicLine().Match(line) is { Success: true } label)
                draft = draft with
                {
                    Topics = line[label.Length..]
                        .Split(
                            [',', ';', '،', '|', '#', '、'],
                            StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries
                        ),
                };
            else
            {
                var dates = SavedTextHead.ReadByline(line);
                draft = draft with
                {
                    FirstPublished = draft.FirstPublished ?? dates?.Published,
                    Updated = draft.Updated ?? dates?.Updated,
                };
                Removed.Add(line);
            }
        }
        return draft;
    }

    private string WriteHtml()
    {
        var html = new StringBuilder();
        for (var at = 0; at < kept.Count; at++)
        {
            var items = FindListItems(at);
            if (items.Count > 0)
            {
                var name = char.IsDigit(kept[at][0]) ? "ol" : "ul";
                var content = items.Select(item => HtmlCleaner.Escape(item[ListItem().Match(item).Length..]));
                html.Append('<').Append(name).Append("><li>").AppendJoin("</li><li>", content);
                html.Append("</li></").Append(name).Append('>');
                at += items.Count - 1;
            }
            // One short line above a paragraph or list is a subhead. Several are verses or a table.
            else if (
                IsShort(at)
                && CountWords(kept[at]) <= 14
                && at + 1 < kept.Count
                && !IsShort(at + 1)
                && (at == 0 || !IsShort(at - 1))
            )
                html.Append("<h2>").Append(HtmlCleaner.Escape(kept[at])).Append("</h2>");
            else
                html.Append(HtmlCleaner.ToParagraph(kept[at]));
            html.Append('\n');
        }
        return html.ToString().TrimEnd('\n');
    }

    // Numbers must count from 1, because "3. Mai" is a date. A single line with a dash is speech.
    private List<string> FindListItems(int start)
    {
        var isNumbered = char.IsDigit(kept[start][0]);
        var items = kept.Skip(start)
            .TakeWhile(
                (line, index) =>
                    ListItem().IsMatch(line)
                    && (isNumbered ? line.Split('.', ')')[0] == $"{index + 1}" : !char.IsDigit(line[0]))
            )
            .ToList();
        return items.Count == 1 && (isNumbered || items[0][0] is '–' or '-') ? [] : items;
    }

    private bool IsShort(int at) =>
        !IsSentence(kept[at]) && !BoilerplateClassifier.IsSentenceEnd(kept[at]) && !ListItem().IsMatch(kept[at]);

    [GeneratedRegex(
        @"^(?:(?:image|photo|picture|video)\s?caption\s?[,:]|(?:caption|bildunterschrift|didascalia)\s?:)\s?",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex CaptionLabel();

    [GeneratedRegex(
        @"^(?:tags?|topics?|keywords?|filed\sunder|schlagw[oö]rter|themen|mots-clés|thèmes|etiquetas|temas"
            + @"|argomenti|trefwoorden|słowa\skluczowe|etiketler|теги|темы|برچسب‌?ها|کلیدواژه‌?ها|الوسوم|תגיות|标签"
            + @"|タグ|태그)\s?[:：](?=.{1,300}(?<![.!?])$)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex TopicLine();
}
