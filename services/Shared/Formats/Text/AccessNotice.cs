using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Formats.Text;

/// <summary>
/// Recognises words that stand in place of content: paywalls, requests for consent, checks for robots and error pages.
/// Their markup often has generated names, so only the words tell them.
/// </summary>
internal static partial class AccessNotice
{
    // Characters. Articles about such things are longer.
    private const int MaxBox = 400;
    private const int MaxPage = 1_500;

    /// <summary>Whether a paragraph asks its reader to pay or to consent. Quoted words do not count.</summary>
    public static bool IsBox(string line) =>
        line.Length <= MaxBox
        && Request().Match(line) is { Success: true } request
        && !line.AsSpan(0, request.Index).ContainsAny("\"“„«");

    /// <summary>The reason to refuse a page that was shown instead of an article; null for other pages.</summary>
    public static Problem? FindErrorPage(string? headline, string? text) =>
        headline is not null && text is not { Length: > MaxPage } && ErrorTitle().IsMatch(headline)
            ? new Problem(
                $"The page says “{PlainText.ToLine(headline, 100)}”: its site showed an error or a question instead of "
                    + "the article. Open the article in a browser, save it, and send that."
            )
            : null;

    [GeneratedRegex(
        @"already (?:a subscriber|a member|subscribed|have an account)\?|^get unlimited (?:digital )?access"
            + "|you(?: have|['’]ve) (?:reached|read|used) (?:all )?your [a-z ]{0,25}(?:article|stories)"
            + "|this (?:article|content|story|post) is (?:only )?(?:available|reserved|exclusive|for) [a-z ]{0,20}"
            + "(?:subscribers|members)|we (?:need|ask for) your (?:consent|permission)"
            + "|to (?:view|see|show|display) this [a-z ]{0,20}(?:content|video).{0,80}(?:cookies|consent|tracking)"
            + @"|sind bereits abonnent(?:in)?\?|benötigen wir ihre (?:zustimmung|einwilligung)"
            + "|wir benötigen ihre (?:zustimmung|einwilligung)|dass mir externe inhalte angezeigt werden"
            + "|an dieser stelle finden sie (?:einen )?externen? inhalt"
            + @"|il vous reste [\d.,]{1,5}\s?% de|(?:suite|article) est réservée? (?:aux|à nos) abonnés"
            + "|pour (?:afficher|voir) ce contenu|(?:contenido|artículo) (?:es )?exclusivo para suscriptores"
            + "|suscríbete para seguir|(?:contenuto|articolo) (?:è )?riservato agli abbonati"
            + "|conteúdo (?:é )?exclusivo para assinantes|artikel is (?:alleen|exclusief) voor abonnees",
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
