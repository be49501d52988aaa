using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Text;

/// <summary>Reads breadcrumbs, such as <c>Home › News › World</c>. They contain the section path.</summary>
internal static partial class BreadcrumbParser
{
    private const string Separators = @"/\|›»>→▸▶❯⟩‹❮←";

    private static readonly HashSet<string> HomeWords = new(
        """
        home, home page, homepage, front page, main, start, startseite, accueil, à la une, inicio, início,
        portada, página inicial, pagina inicial, página de inicio, principal, capa, voorpagina, strona główna,
        główna, anasayfa, ana sayfa, главная, на главную, главная страница, головна, начало, почетна, насловна,
        naslovna, početna, domov, domů, úvod, kezdőlap, címlap, acasă, forside, forsiden, hem, startsida,
        etusivu, avaleht, sākums, pradžia, αρχική, αρχική σελίδα, beranda, trang chủ, laman utama, inici,
        hasiera, baile, cartref,
        الرئيسية, الصفحة الرئيسية, خانه, صفحه اصلی, صفحهٔ اصلی, صفحه‌ی اصلی, صفحه نخست, صفحهٔ نخست, سرورق,
        صفحۂ اول, דף הבית, ראשי, בית, עמוד הבית,
        首页, 首頁, 主页, 主頁, ホーム, トップ, トップページ, 홈, 메인, หน้าแรก, होम, मुखपृष्ठ, হোম, முகப்பு,
        """.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries),
        StringComparer.OrdinalIgnoreCase
    );

    /// <summary>
    /// The section path on a line, outermost first, without the home page; empty if the line has no breadcrumbs.
    /// </summary>
    /// <param name="line">A line near the top of a page.</param>
    /// <param name="title">The last part, if it is the page's title and not a section.</param>
    public static IReadOnlyList<string> Parse(string line, out string? title)
    {
        title = null;
        if (
            line.Length > 300
            || !line.AsSpan().ContainsAny(Separators)
            || Other().IsMatch(line)
            || (line.IndexOf('«') is var quote && quote >= 0 && line.LastIndexOf('»') > quote)
        )
            return [];
        line = WhiteSpace.Collapse(line);
        // "You are here: Home > …"
        var text = Label().Replace(line, "");
        var within = text.Trim([.. Separators, '«', ' ']);
        var parts = SectionPathParser.Split(within);
        var edged = within.Length < text.Length;
        if (parts.Count < 2 && !edged)
            return [];
        if (
            parts.Count >= 2
            && parts.Count <= 7
            && SavedTextLines.CountWords(parts[^1]) > 4
            && AreSectionNames(parts.Take(parts.Count - 1))
            && (parts.Count > 2 || IsHomeLabel(parts[0]))
            && !text.Contains('|')
        )
        {
            title = parts[^1];
            parts.RemoveAt(parts.Count - 1);
        }
        if (parts.Count is 0 or > 7 || !AreSectionNames(parts))
            return [];
        return [.. parts.SkipWhile(IsHomeLabel).Distinct(StringComparer.OrdinalIgnoreCase).Take(5)];
    }

    /// <summary>Whether a text is a word for the home page.</summary>
    public static bool IsHomeLabel(string text) => HomeWords.Contains(text.Trim().TrimStart('⌂', ' '));

    // Names of sections have a few words and are not sentences or dates.
    private static bool AreSectionNames(IEnumerable<string> parts) =>
        parts.All(part =>
            SavedTextLines.CountWords(part) <= 4
            && SavedTextLines.CountColumns(part) <= 36
            && part.Any(char.IsLetter)
            && !BoilerplateClassifier.IsSentenceEnd(part)
            && !part.Contains(':')
            && DateParser.FindDate(part) is null
            && !Names().IsMatch(part)
        );

    [GeneratedRegex(@"^[\p{L}\p{M}\u200C ]{2,30}\s?[:：]\s?(?=\S)", RegexOptions.None, RegexTimeout.None)]
    private static partial Regex Label();

    // Tags, quotations and addresses have the same separators.
    [GeneratedRegex(@"</?\w|://|www\.|@", RegexOptions.None, RegexTimeout.None)]
    private static partial Regex Other();

    // A byline between bars is not a section.
    [GeneratedRegex(
        @"^(?:by|von|par|por|di|door|av|автор|نویسنده|بقلم)\s\p{Lu}|^\d|@",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex Names();
}
