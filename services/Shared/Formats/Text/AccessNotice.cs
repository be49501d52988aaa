using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Formats.Text;

/// <summary>
/// Recognises words that stand in place of content: paywalls, requests for consent, checks for robots and error pages.
/// Their markup often has generated names, so only the words tell them. News has the same words, so they
/// count only in a box of their own or on a page with next to no text.
/// </summary>
internal static partial class AccessNotice
{
    // Characters. Articles about such things are longer.
    private const int MaxBox = 400;
    private const int MaxPage = 300;

    // A text may have all of its page, with menus and footer.
    private const int MaxWholePage = 1_500;

    /// <summary>Whether a paragraph asks its reader to pay or to consent. Quoted words do not count.</summary>
    public static bool IsBox(string line) =>
        line.Length <= MaxBox
        && Request().Match(line) is { Success: true } request
        && !line.AsSpan(0, request.Index).ContainsAny("\"“„«");

    /// <summary>The problem with a page that seems to be shown instead of an article; null for others.</summary>
    public static Problem? FindErrorPage(string? headline, string? text) =>
        headline is not null && text is not { Length: > MaxWholePage } && ErrorTitle().IsMatch(headline)
            ? new Problem(
                $"The page says “{PlainText.ToLine(headline, 100)}”: its site may have shown an error or a question "
                    + "instead of the article. Open the article in a browser, save it, and send that."
            )
            : null;

    /// <summary>The doubt about a web page with next to no text and the words of an error or a paywall.</summary>
    /// <param name="headline">Its headline; null if that is certainly an article's.</param>
    /// <param name="lines">All lines of the page.</param>
    /// <param name="text">The text of its article.</param>
    public static string? FindDoubt(string? headline, IEnumerable<string> lines, string? text) =>
        text is { Length: > MaxPage } ? null
        : FindErrorPage(headline, text) is { } error ? error.Detail
        : lines.FirstOrDefault(IsBox) is { } notice
            ? $"The page has little text and says “{PlainText.ToLine(notice, 100)}”: the article may be incomplete."
        : null;

    [GeneratedRegex(
        @"already (?:a subscriber|a member|subscribed|have an account)\?|^get unlimited (?:digital )?access"
            + "|you(?: have|['’]ve) (?:reached|read|used) (?:all )?your [a-z ]{0,25}(?:article|stories)"
            + "|this (?:article|content|story|post) is (?:only )?(?:available|reserved|exclusive|for) [a-z ]{0,20}"
            + "(?:subscribers|members)|we (?:need|ask for) your (?:consent|permission)"
            + "|to (?:view|see|show|display) this [a-z ]{0,20}(?:content|video)|(?:subscribers?|members)[ -]only"
            + @"|bereits abonnent(?:in)?\?|(?:benötigen wir|wir benötigen) (?:ihre|deine) (?:zustimmung|einwilligung)"
            + "|extern(?:e[nr]?|al) (?:inhalt|content)|conten(?:u|ido|uto) e[sx]tern[eo]"
            + @"|il vous reste [\d.,]{1,5}\s?% de|réservée? (?:aux|à nos) abonnés|pour (?:afficher|voir) ce contenu"
            + "|exclusivo para (?:suscriptores|assinantes)|suscríbete para seguir|riservato agli abbonati"
            + "|(?:alleen|exclusief) voor abonnees|(?:nur|exklusiv) für abonnenten|会員限定|有料会員",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Request();

    // The whole title, but for a status code and the site's name.
    [GeneratedRegex(
        @"^(?:(?:oops|sorry|error|fehler|erreur|[45]\d\d)\W{1,4}){0,3}(?:40[134]|50[023]|(?:page |article )?not found"
            + "|th(?:is|at) page (?:could not|cannot|can['’]t) be found|access denied|forbidden|too many requests"
            + "|access to this page has been denied|service (?:temporarily )?unavailable|bad gateway"
            + "|internal server error|just a moment|attention required|are you a (?:robot|human)"
            + "|verify(?:ing)? (?:that )?you are (?:a )?human|pardon our interruption|checking your browser"
            + @"|before you continue(?: to [\w .]{1,30})?|we value your privacy|seite (?:wurde )?nicht gefunden"
            + "|zugriff verweigert|page (?:introuvable|non trouvée)|accès refusé|página (?:no|não) encontrada"
            + @"|pagina (?:non trovata|niet gevonden)|страница не найдена)\W{0,4}(?:[45]\d\d\W?|\|.{0,60})?$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ErrorTitle();
}
