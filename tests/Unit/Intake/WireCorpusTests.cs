using System.Text.RegularExpressions;
using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Formats;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Archives;
using Broadsheet.Formats.Articles;
using Broadsheet.Tests.Unit.Formats;
using Broadsheet.Tests.Unit.Rules;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

/// <summary>
/// All examples of agencies' documents, our own and public ones. Each becomes articles without text for machines or
/// editors, or is refused with a reason. <c>tests/bench/ingestion/run wires</c> prints the table.
/// </summary>
public sealed partial class WireCorpusTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 3, 15, 0, 0, TimeSpan.Zero);

    [Fact]
    public void No_code_id_note_time_stamp_or_header_is_on_the_page_of_any_example()
    {
        var (faults, articles) = (new List<string>(), 0);
        foreach (var file in FindExamples())
        {
            var read = DocumentReader.Read(File.ReadAllBytes(file), GetMediaType(file), null, Now).Decide("wire");
            if (!read.Ok)
            {
                if (!IsSentence(read.Problem.Detail))
                    faults.Add($"{file}: no sentence: {read.Problem.Detail}");
                continue;
            }
            faults.AddRange(
                read.Value.Dropped.Where(reason => !IsSentence(reason)).Select(reason => $"{file}: {reason}")
            );
            foreach (var draft in read.Value.Items)
                if (
                    ArticleNormalizer.ToArticle(draft, new SourceDefaults { Key = "api", Name = "Site" }, Now) is
                    { Ok: true, Value: { Status: ArticleStatus.Published } article }
                )
                {
                    articles++;
                    faults.AddRange(FindFaults(article).Select(fault => $"{file}: {fault}"));
                }
        }
        Assert.True(articles >= 10, $"Only {articles} articles were read.");
        Assert.True(faults.Count == 0, string.Join('\n', faults));
    }

    private static IEnumerable<string> FindFaults(Article article)
    {
        var names = article
            .Bylines.Select(byline => ("byline", (string?)byline.Name))
            .Concat(article.Topics.Select(topic => ("topic", (string?)topic)))
            .Concat(article.Pictures.Select(picture => ("credit", picture.Credit)))
            .Append(("dateline", article.Dateline));
        foreach (var (kind, name) in names)
            if (name is not null && NameFault().IsMatch(name))
                yield return $"{kind} “{name}”";
        var texts = article
            .Pictures.Select(picture => ("caption", picture.Caption))
            .Concat(Paragraph().Matches(article.Body).Select(match => ("text", HtmlCleaner.ExtractText(match.Value))))
            .Append(("headline", article.Headline))
            .Append(("standfirst", article.Standfirst));
        foreach (var (kind, text) in texts)
            if (text is not null && TextFault().Match(text) is { Success: true } fault)
                yield return $"{kind} “{fault.Value}” in “{text[..Math.Min(text.Length, 100)]}”";
    }

    private static bool IsSentence(string text) =>
        text.Length > 15 && text.Contains(' ') && text[^1] is '.' or ')' or '”';

    private static IEnumerable<string> FindExamples()
    {
        var own = Path.Combine(ProjectReferenceTests.RepositoryRoot, "tests/Unit/Intake/Wires");
        var corpora = Environment.GetEnvironmentVariable("BROADSHEET_CORPORA");
        return new[] { own, Path.Combine(corpora ?? own, "wire") }
            .Where(Directory.Exists)
            .SelectMany(folder => Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories))
            .Where(file => !IsAboutExamples(file) && new FileInfo(file).Length < ArticleFile.MaxBytes);
    }

    private static bool IsAboutExamples(string file) =>
        Path.GetFileNameWithoutExtension(file) is "LICENSE" or "README" || Path.GetExtension(file) == ".md";

    private static string? GetMediaType(string file) =>
        Path.GetExtension(file).ToLowerInvariant() switch
        {
            ".xml" => "application/xml",
            ".json" => "application/json",
            ".html" => "text/html",
            ".txt" => "text/plain",
            _ => null,
        };

    // Codes with a scheme, numbers, addresses, user ids.
    [GeneratedRegex(@"^\S*[:_]\S*$|\d{5,}|@|https?:|^\W*$|^[a-z]+\d+$")]
    private static partial Regex NameFault();

    // Time stamps, ids, escaped markup, style sheets, notes for editors, bylines, slug lines, telegraphic marks.
    [GeneratedRegex(
        @"\d{4}-\d\d-\d\dT\d\d|\b\d{8}T\d{4}|\burn:\w+:|</?\w+[^>]*>|&lt;|\{[^}]*:[^}]*\}"
            + @"|^\W{0,2}(?i:eds?|editors?|attention editors|note to editors)\b[^.]{0,20}:|\bZCZC\b|\bNNNN\b|-0-"
            + @"|^By [A-Z]\w+ [A-Z]\w+$|^[\w-]{1,20}/[\w-]{1,20}$|^\S+(?:TT|AFP|dpa|AP)$|^Embargo"
    )]
    private static partial Regex TextFault();

    [GeneratedRegex(@"<(?<tag>p|li|h[2-6]|td|th|figcaption)\b.*?</\k<tag>>", RegexOptions.Singleline)]
    private static partial Regex Paragraph();
}
