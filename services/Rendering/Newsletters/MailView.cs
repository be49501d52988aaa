using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Sponsors;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Design;
using Broadsheet.Site.Languages;
using Broadsheet.Site.Legal;
using Broadsheet.Site.Newsletters;
using Broadsheet.Site.Pictures;
using Broadsheet.Site.Sponsors;

namespace Broadsheet.Rendering.Newsletters;

/// <summary>
/// The HTML of a mail. Mail programs support little CSS, so it is one table with inline styles. Its pictures have the
/// same URLs for every reader, and tell nothing about who opens it.
/// </summary>
internal sealed class MailView(SiteOptions site, Edition edition, MessageOrder order, LegalPages legal)
{
    public const int Width = 600;
    private const int ThumbnailWidth = 120;
    private const string DefaultAccent = "#9a1f2e";
    private const string Quiet = "class=\"quiet\" style=\"color:#5a5a60;font-size:14px;margin:8px 0\"";

    private readonly string accent = AccentColours.MakeReadable(
        AccentColours.LightBackground,
        site.Colour.Light ?? DefaultAccent
    );

    /// <summary>The origins of the working mirrors.</summary>
    public IReadOnlyList<string> Mirrors { get; init; } = [];

    private UiStrings Strings => edition.Strings;

    private string? Newsletter => order is { Kind: not MessageKind.Confirmation, Newsletters: [var id] } ? id : null;

    private string? FirstSent => order.FirstSent is { } time ? Strings.FormatDayAndTime(time) : null;

    /// <summary>Adds both parts of a mail to a message. A notification needs none.</summary>
    public RenderedMessage Complete(RenderedMessage message, SafeHtml content, Sponsor? sponsor = null)
    {
        message = message with
        {
            Subject = Typography.BindText(message.Subject, Strings.Language),
            Summary = Typography.BindText(message.Summary, Strings.Language),
        };
        if (order.Token is null)
            return message;
        var body = SafeHtml.Format(
            $"{RenderMasthead()}{content}{RenderMirrors(message)}{RenderSponsor(sponsor)}{RenderFooter(order.Token)}"
        );
        return message with
        {
            Html = Typography.BindHtml(Frame(message.Subject, body).ToString()),
            Text = MailBody.ToText(SafeHtml.FromTrusted(Typography.BindHtml(body.ToString(), Strings.Language))),
        };
    }

    /// <summary>An article with its text, or only with a summary. Ingestion has sanitised the text.</summary>
    public SafeHtml Open(Article article, string? standfirst, string? body = null)
    {
        var names = Strings.JoinNames([.. article.Bylines.Select(byline => SafeHtml.Format($"{byline.Name}"))]);
        var notes = article.Notes.Select(note =>
            SafeHtml.Format($"<p><b>{NotesView.GetName(note.Kind, Strings)}{Strings.Colon}</b> {note.Text}</p>\n")
        );
        var isWhole = body is not null;
        var pictures = article
            .Pictures.Where(picture =>
                PictureView.HasOwnCopy(picture) && !(isWhole && PictureView.IsInText(picture, article))
            )
            .Take(isWhole ? int.MaxValue : 1)
            .Select(RenderFigure)
            .ToList();
        var text = MailBody.Prepare(
            isWhole ? body + FeedPlayers.WriteLoose(site, article) : "",
            site,
            accent,
            article.Pictures.Concat(article.Videos.Select(PictureView.FindPoster).OfType<Picture>())
        );
        var headline = Presentation.Create(article, site).LabelledHeadline;
        var by = Whisper(names.IsEmpty ? names : PageLayout.Fill(Strings.By, "{names}", names));
        return SafeHtml.Format(
            $"""
            <div{PageLayout.LangAttributes(article.Language)}>
            <h1 style="font-size:30px;line-height:1.2;margin:0 0 12px">{headline}</h1>
            <p style="font-size:20px;margin:0">{standfirst}</p>
            {by}{pictures.Take(1)}{notes}{text}{pictures.Skip(1)}</div>
            {RenderButton(site.AddressOf(article.Path!), Strings.ReadOnline)}
            """
        );
    }

    public SafeHtml RenderCard(Article story, bool isLead)
    {
        var (url, picture) = (site.AddressOf(story.Path!), PictureView.FindFirst(story));
        var shown = Presentation.Create(story, site);
        var (level, size) = isLead ? (1, 26) : (2, 20);
        var above = isLead && picture is not null ? RenderPicture(picture, Width) : SafeHtml.None;
        var beside = SafeHtml.If(!isLead && picture is not null, () =>
            SafeHtml.Format(
                $"<td width=\"12\"></td><td width=\"{ThumbnailWidth}\" valign=\"top\">"
                    + $"{RenderPicture(picture!, ThumbnailWidth)}</td>"
            )
        );
        return SafeHtml.Format(
            $"""
            <table role="presentation" width="100%" cellpadding="0" cellspacing="0" style="margin:0 0 24px"
            {PageLayout.LangAttributes(story.Language)}><tr><td valign="top">{above}
            <h{level} style="font-size:{size}px;line-height:1.25;margin:0 0 6px"><a href="{url}" class="link"
             style="color:{accent};text-decoration:none">{shown.LabelledHeadline}</a></h{level}>
            <p style="font-size:16px;margin:0">{BodyView.Truncate(shown.Standfirst ?? "", 300)}</p>
            </td>{beside}</tr></table>

            """
        );
    }

    // The time tells a reader which story is meant where its words must not.
    public SafeHtml Correct(RenderedMessage message) =>
        SafeHtml.Format(
            $"""
            {Whisper(SafeHtml.Format($"{Strings.MailCorrection} {FirstSent}"))}
            <h1 dir="auto" style="font-size:24px;line-height:1.25">{message.Subject}</h1>
            {message.Summary.Split('\n').Select(note => SafeHtml.Format($"<p dir=\"auto\">{note}</p>"))}
            {RenderButton(message.Url, Strings.ReadOnline)}
            """
        );

    // It has nothing that the visitor typed, so that the form cannot carry a message to a stranger.
    public SafeHtml AskToConfirm()
    {
        var names = order
            .Newsletters.Select(site.FindNewsletter)
            .Select(newsletter => SafeHtml.Format($"<p><b>{newsletter?.Name}</b></p>\n"));
        var url = site.AddressOf(AccountPaths.WithToken(AccountPaths.Confirm, order.Token ?? ""));
        return SafeHtml.Format($"<p>{Strings.ConfirmText}</p>\n{names}{RenderButton(url, Strings.Confirm)}");
    }

    public SafeHtml ShowCode(RenderedMessage code) =>
        SafeHtml.Format(
            $"""
            <p style="font-size:34px;font-weight:bold;letter-spacing:4px;margin:0">{code.Summary}</p>
            <p>{Strings.CodeMail}</p>
            {RenderButton(code.Url, code.Subject)}
            """
        );

    private static SafeHtml Whisper(SafeHtml text) =>
        string.IsNullOrWhiteSpace(text.ToString())
            ? SafeHtml.None
            : SafeHtml.Format($"<p {SafeHtml.FromTrusted(Quiet)}>{text}</p>\n");

    private SafeHtml RenderButton(string url, string label) =>
        SafeHtml.Format(
            $"""
            <p style="margin:24px 0"><a href="{url}" class="button" style="display:inline-block;padding:10px 20px;
            background:{accent};color:#ffffff;font-weight:bold;text-decoration:none">{label}</a></p>
            """
        );

    private SafeHtml RenderFigure(Picture picture) =>
        SafeHtml.Join([RenderPicture(picture, Width), Whisper(SafeHtml.Format($"{picture.Caption} {picture.Credit}"))]);

    private SafeHtml RenderPicture(Picture picture, int width, AspectRatio? ratio = null)
    {
        var url = site.AddressOf(PictureView.FindAddress(picture, 2 * width, ratio ?? AspectRatio.Standard)!);
        return SafeHtml.Format(
            $"<img src=\"{url}\" alt=\"{picture.Alt}\" width=\"{width}\" "
                + $"style=\"display:block;max-width:100%;height:auto;margin:4px 0 12px\">"
        );
    }

    private SafeHtml RenderSponsor(Sponsor? sponsor)
    {
        if (sponsor is null)
            return SafeHtml.None;
        var picture = sponsor.Picture is { } own
            ? RenderPicture(own, ThumbnailWidth, AspectRatio.Original)
            : SafeHtml.None;
        return SafeHtml.Format(
            $"""

            <div style="border:1px solid #8a8a90;margin:24px 0 0;padding:4px 16px 12px">
            {Whisper(SafeHtml.Format($"{Strings.Advertisement}"))}{picture}
            <p dir="auto" style="font-size:16px;margin:0"><a href="{site.AddressOf(Sponsor.ClickPath + sponsor.Id)}"
             rel="sponsored" class="link" style="color:{accent};font-weight:bold">{sponsor.Name}</a><br>
            {sponsor.Text}</p></div>
            """
        );
    }

    // No link has the reader's token, which a mirror's operator could read.
    private SafeHtml RenderMirrors(RenderedMessage message)
    {
        if (Mirrors.Count == 0 || site.FindNewsletter(Newsletter) is not { NamesMirrors: true })
            return SafeHtml.None;
        var path = order.Kind == MessageKind.Digest ? edition.Home : new Uri(message.Url).AbsolutePath;
        var links = Mirrors.Select(mirror =>
            Whisper(SafeHtml.Format($"<a href=\"{mirror}{path}\" style=\"color:inherit\">{new Uri(mirror).Host}</a>"))
        );
        return SafeHtml.Join(links.Prepend(Whisper(SafeHtml.Format($"{Strings.TryMirrors}"))));
    }

    private SafeHtml RenderMasthead() =>
        SafeHtml.Format(
            $"""
            <div style="border-bottom:3px solid {accent};margin:0 0 24px">
            <p style="font-size:26px;font-weight:bold;margin:0 0 8px">{RenderName()}</p>
            {Whisper(SafeHtml.Format($"{site.FindNewsletter(Newsletter)?.Name}"))}</div>

            """
        );

    private SafeHtml RenderName()
    {
        var own = site.GetMailIdentity(order.Language, Newsletter).Logo;
        var drawn = own is null ? PublicationProfile.For(site).FindMailLogo(edition) : null;
        if ((own ?? drawn?.File.Path) is not { } path)
            return SafeHtml.Format($"{edition.Name}");
        var url = path.StartsWith('/') ? site.AddressOf(path) : path;
        return SafeHtml.Format(
            $"<img class=\"logo\" alt=\"{edition.Name}\" src=\"{url}\" width=\"{drawn?.Width ?? MailLogo.MaxWidth}\" "
                + $"style=\"max-width:100%;height:auto\">"
        );
    }

    private SafeHtml RenderFooter(string token)
    {
        var leave = site.AddressOf(AccountPaths.GetUnsubscribePath(token, Newsletter));
        var manage = site.AddressOf(AccountPaths.WithToken(AccountPaths.Manage, token));
        var links = new[] { (Url: leave, Label: Strings.Unsubscribe), (Url: manage, Label: Strings.Manage) }
            .Where(_ => order.Kind is not (MessageKind.Confirmation or MessageKind.Code or MessageKind.Cancellation))
            .Concat(
                legal.ListLinks().Select(link => (Url: link.GetAbsoluteUrl(site), Label: Strings.Texts[link.TextKey]))
            )
            .Select(link =>
                Whisper(SafeHtml.Format($"<a href=\"{link.Url}\" style=\"color:inherit\">{link.Label}</a>"))
            );
        var lines = $"{site.Footer}\n{legal.PostalAddress}"
            .Trim()
            .Split('\n')
            .Select(line => SafeHtml.Format($"{line}"));
        return SafeHtml.Format(
            $"""

            <div style="border-top:1px solid #8a8a90;margin:24px 0 0;padding:8px 0 0">
            {links}{Whisper(SafeHtml.Join(lines, "<br>"))}</div>
            """
        );
    }

    private SafeHtml Frame(string title, SafeHtml body)
    {
        var (light, dark) = (AccentColours.LightBackground, AccentColours.DarkBackground);
        var darkAccent = AccentColours.MakeReadable(dark, site.Colour.Dark ?? site.Colour.Light ?? "#ff9b93");
        var font = Typefaces.All.First(preset => preset.Name == site.Typeface).Text;
        // Gmail drops the attributes of html and body, so the table repeats language and direction.
        var language = PageLayout.LangAttributes(Strings.Language);
        return SafeHtml.Format(
            $$"""
            <!doctype html>
            <html{{language}}><head><meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark"><title>{{title}}</title>
            <style>figure{margin:16px 0} figcaption{font-size:14px} pre{white-space:pre-wrap}
            td{overflow-wrap:break-word}
            .data{border-collapse:collapse;font-size:15px} .data tr{border-bottom:1px solid #8a8a90;text-align:start}
            @media (prefers-color-scheme:dark){
            body,.page{background:{{dark}}!important} .page{color:#ecebe6!important}
            .quiet{color:#a6a8ae!important}
            .link{color:{{darkAccent}}!important} .button{background:{{darkAccent}}!important;color:{{dark}}!important}
            }</style></head>
            <body style="margin:0;background:{{light}}"><div role="main">
            <!--[if mso]><table role="presentation" width="{{Width + 32}}" align="center"><tr><td><![endif]-->
            <table role="presentation" class="page" width="100%" cellpadding="0" cellspacing="0" align="center"
            {{language}}
             style="max-width:{{Width
                + 32}}px;table-layout:fixed;background:{{light}};color:#1a1a1c;font-family:{{font}}">
            <tr><td style="padding:24px 16px;font-size:18px;line-height:1.5">
            {{body}}
            </td></tr></table><!--[if mso]></td></tr></table><![endif]--></div></body></html>

            """
        );
    }
}
