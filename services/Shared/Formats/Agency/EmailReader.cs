using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;
using MimeKit;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Reads news by e-mail (RFC 5322, MIME): the subject is the headline, the text the body. An agency's document that is
/// attached counts more than the text. Addresses of people and copied headers are never part of an article.
/// </summary>
internal static partial class EmailReader
{
    private const int MaxPictures = 20;
    private const int MaxForwards = 5;
    private const int MaxMessages = 50;

    // A shorter text beside a document only says that there is one.
    private const int MinTextBesideDocument = 250;
    private const int MaxHeaderLines = 60;

    // Logos, links and legal notices can be so many times as long as a short message.
    private const int MaxFrameShare = 4;

    /// <summary>Whether a text is a message: its first lines are header fields that only messages have.</summary>
    public static bool IsEmail(string text)
    {
        var start = text.AsSpan().TrimStart()[..Math.Min(text.AsSpan().TrimStart().Length, 8_000)].ToString();
        var lines = start.ReplaceLineEndings("\n").Split('\n');
        var fields = lines
            .Skip(lines[0].StartsWith("From ", StringComparison.Ordinal) ? 1 : 0)
            .Take(MaxHeaderLines)
            .TakeWhile(line => line.Length > 0 && (line[0] is ' ' or '\t' || Field().IsMatch(line)))
            .Where(line => KnownField().IsMatch(line))
            .Select(line => line[..line.IndexOf(':')].ToLowerInvariant())
            .Distinct()
            .Count();
        return fields >= 2;
    }

    /// <summary>Reads the article of a message, or those of a mailbox with several (RFC 4155).</summary>
    public static Result<AgencyDocument> Read(byte[] content)
    {
        var isMailbox = content.AsSpan().StartsWith("From "u8);
        // Only a line with an address and a date begins a message. Others are text, which some programs mark by ">".
        if (isMailbox)
            content = Encoding.Latin1.GetBytes(TextFrom().Replace(Encoding.Latin1.GetString(content), " From "));
        try
        {
            using var stream = new MemoryStream(content);
            var parser = new MimeParser(
                new ParserOptions { MaxMimeDepth = 20 },
                stream,
                isMailbox ? MimeFormat.Mbox : MimeFormat.Entity
            );
            var messages = new List<Result<AgencyDocument>>();
            do messages.Add(Read(parser.ParseMessage(), depth: 0));
            while (!parser.IsEndOfStream && messages.Count < FeedReader.MaxItems);
            return AgencyDocument.Join(messages);
        }
        catch (Exception exception) when (exception is FormatException or IOException)
        {
            return new Problem(
                "The document looks like an e-mail, but cannot be read as one; send it as the mail program saves "
                    + "it (.eml)."
            );
        }
    }

    [GeneratedRegex(@"^(?:>+From |From (?!\S+ .{0,60}\d{4}\s*$))", RegexOptions.Multiline, RegexTimeout.Milliseconds)]
    private static partial Regex TextFrom();

    private static Result<AgencyDocument> Read(MimeMessage message, int depth)
    {
        DecodeUndeclaredTexts(message);
        if (DescribeMachineMail(message) is { } other)
            return new Problem($"The e-mail is {other}, which is not an article.");
        var parts = message.BodyParts.OfType<MimePart>().ToList();
        ReadingBudget.ThrowIfExceeded();
        var documents = parts
            .Where(part => part.IsAttachment && IsDocument(part))
            .Take(MaxMessages)
            .Select(part => AgencyDocument.Read(DocumentDecoder.Decode(Decode(part), null)))
            .ToList();
        if (documents.Exists(document => document.Ok))
            return AgencyDocument
                .Join(documents)
                .Then<AgencyDocument>(attached => attached with { Files = ReadPictures(parts) });
        // A message that is forwarded as a file counts more than the note with it, like any other document.
        var forwarded = message
            .BodyParts.OfType<MessagePart>()
            .Select(part => part.Message)
            .OfType<MimeMessage>()
            .ToList();
        if (forwarded.Count > 0 && depth < MaxForwards)
            return AgencyDocument.Join([.. forwarded.Take(MaxMessages).Select(inner => Read(inner, depth + 1))]);
        if (ReadForm(message) is { } form)
            return new AgencyDocument([form], []);
        return message.TextBody is { } text && IsData(text)
            ? AgencyDocument.Read(text).Then<AgencyDocument>(document => document with { Files = ReadPictures(parts) })
            : ReadText(message, parts);
    }

    // Old programs name no encoding, neither for the text nor for the subject.
    private static void DecodeUndeclaredTexts(MimeMessage message)
    {
        foreach (var part in message.BodyParts.OfType<TextPart>().Where(part => part.ContentType.Charset is null))
            if (Decode(part) is var content && !Ascii.IsValid(content))
                part.Text = DocumentDecoder.Decode(content, null);
        if (
            message.Headers.FirstOrDefault(header => header.Id == HeaderId.Subject)?.RawValue is { } subject
            && !Ascii.IsValid(subject)
        )
            message.Subject = DocumentDecoder.Decode(subject, null).Trim();
    }

    // Web forms send what was entered as JSON, each member by the label of its field and with a list of values.
    private static ArticleDraft? ReadForm(MimeMessage message) =>
        message.TextBody is { } text
        && LenientJsonObject.Parse(text) is { Ok: true, Value: var form }
        && form.Texts("Headline").FirstOrDefault() is { } headline
        && form.Texts("Body").FirstOrDefault() is { } body
            ? new ArticleDraft
            {
                Guid = GetGuid(message),
                Headline = headline,
                Standfirst = form.Texts("Abstract").FirstOrDefault(),
                Bylines = BylineParser.ParseNames(form.Texts("Byline").FirstOrDefault()),
                Dateline = form.Texts("Dateline").FirstOrDefault(),
                Body = AgencyText.ToHtml(body),
                FirstPublished = message.Headers.Contains(HeaderId.Date) ? message.Date : null,
            }
            : null;

    private static string? GetGuid(MimeMessage message) => message.MessageId is { Length: > 0 } id ? "mid:" + id : null;

    private static Result<AgencyDocument> ReadText(MimeMessage message, List<MimePart> parts)
    {
        var isForwarded = ForwardPrefix().IsMatch(message.Subject ?? "");
        var subject = PlainText.ToLine(Prefix().Replace(message.Subject ?? "", ""));

        var text = message.TextBody;
        var html = message.HtmlBody is { } markup ? InlinePicture().Replace(markup, "") : null;
        // Many mails carry both; the plain text has no frame of logos and links round it. In some it is only a teaser,
        // or says that the program should show the HTML.
        var paragraphs = text is null ? null : ReadParagraphs(text, isForwarded);
        var body =
            paragraphs is { Length: > 0 }
            && (
                html is null
                || !NoHtmlNotice().IsMatch(paragraphs)
                    && paragraphs.Length * MaxFrameShare > (HtmlCleaner.ExtractText(html)?.Length ?? 0)
            )
                ? paragraphs
                : RemoveClosing(RemoveFrame(html));
        if (subject is null)
            return new Problem("The e-mail has no subject, which is the headline; send it with one.");
        if (HtmlCleaner.ExtractText(body) is null)
            return new Problem(
                "The e-mail has a subject and no text; send the text in the message itself, not only as an "
                    + "attached file."
            );
        var attached = parts
            .Find(part =>
                Path.GetExtension(part.FileName ?? "").ToLowerInvariant()
                    is ".doc"
                        or ".docx"
                        or ".odt"
                        or ".rtf"
                        or ".pdf"
                        or ".pages"
            )
            ?.FileName;
        if (attached is not null && HtmlCleaner.ExtractText(body)!.Length < MinTextBesideDocument)
            return new Problem(
                $"The text of the e-mail “{subject}” is in an attached file ({attached}), which is not read. "
                    + "Send the text in the message itself."
            );
        var files = ReadPictures(parts);
        var document = new AgencyDocument(
            [
                new ArticleDraft
                {
                    Guid = GetGuid(message),
                    Headline = subject,
                    Body = body,

                    FirstPublished = message.Headers.Contains(HeaderId.Date) ? message.Date : null,
                    Language = message.Headers[HeaderId.ContentLanguage]?.Split(',')[0],
                    Pictures = [.. files.Select(file => new Picture { Address = file.Address })],
                }.AddOtherTexts((text ?? "").Split('\n').Append(message.Subject ?? "")),
            ],
            [
                .. attached is null
                    ? Array.Empty<string>()
                    : [$"“{subject}” has a file attached that is not read ({attached})."],
                .. parts.Count(IsPicture) is > MaxPictures and var count
                    ? [$"“{subject}” has {count} pictures attached; the first {MaxPictures} are taken."]
                    : Array.Empty<string>(),
            ]
        )
        {
            Files = files,
        };
        return document;
    }

    // Without quoted messages, the copied header of a forwarded one and the note above it, and the signature.
    private static string ReadParagraphs(string text, bool isForwarded)
    {
        var (kept, hasText) = (new StringBuilder(), false);
        foreach (var line in text.ReplaceLineEndings("\n").Split('\n'))
        {
            if (isForwarded && (Original().IsMatch(line) || CopiedField().IsMatch(line)))
            {
                kept.Clear();
                hasText = false;
                continue;
            }
            if (
                line is "-- " or "--"
                || (hasText && (Original().IsMatch(line) || Closing().IsMatch(line) || Unsubscribe().IsMatch(line)))
            )
                break;
            if (
                !line.StartsWith('>')
                && !(!hasText && ReleaseLabel().IsMatch(line))
                && !CopiedField().IsMatch(line)
                && !Original().IsMatch(line)
            )
            {
                kept.Append(line).Append('\n');
                hasText |= line.Any(char.IsLetterOrDigit);
            }
        }
        var blocks = EmptyLine().Split(kept.ToString().Trim());
        return string.Concat(
            blocks
                .Select(block => WhiteSpace.Collapse(block.Replace('\n', ' ')).Trim())
                .Where(block => block.Length > 0)
                .Select(HtmlCleaner.ToParagraph)
        );
    }

    // Newsletters have a hidden preview and a link to the browser above their text, and contacts and terms below it.
    private static string? RemoveFrame(string? html)
    {
        if (html is null || HtmlCleaner.Parse(html) is not { Ok: true, Value.Body: { } body })
            return html;
        foreach (var hidden in body.QuerySelectorAll("[style*='display:none'], [style*='display: none']").ToList())
            hidden.Remove();
        var (hasText, hasEnded) = (false, false);
        foreach (var block in body.QuerySelectorAll("p, li, td, div, h1, h2, h3").ToList())
        {
            if (
                block.QuerySelector("p, li, td, div, h1, h2, h3, img") is not null
                || PlainText.ToLine(block.TextContent) is not { } line
            )
                continue;
            hasEnded |= hasText && (Closing().IsMatch(line) || Unsubscribe().IsMatch(line) || Terms().IsMatch(line));
            if (hasEnded || BrowserNotice().IsMatch(line))
                block.Remove();
            else
                hasText = true;
        }
        return body.InnerHtml;
    }

    [GeneratedRegex(
        @"^\W*(?:unsubscribe|abmelden|se\sdésabonner|avregistrera|you(?:['’]re|\sare)\sreceiving\sthis\b.{0,300})\W*$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Terms();

    [GeneratedRegex(
        @"^(?=.{0,120}$).*\b(?:view|open|read|see|ansehen|anzeigen|öffnen|voir|afficher|ver|visualizza)\b.*"
            + @"\b(?:browser|navigateur|navegador|online|web\sversion)\b",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex BrowserNotice();

    // The greeting at the end, with the sender's name and numbers below it, and the way out of a newsletter.
    private static string? RemoveClosing(string? html)
    {
        if (html is not null && ClosingParagraph().Match(html) is { Success: true, Index: > 0 } closing)
            html = html[..closing.Index];
        return
            html is not null
            && Unsubscribe().Match(html) is { Success: true } notice
            && Block().Matches(html[..notice.Index]) is [.., { Index: > 0 } block]
            ? html[..block.Index]
            : html;
    }

    private static string? DescribeMachineMail(MimeMessage message)
    {
        var type = message.Body?.ContentType;
        return type is null ? null
            : type.IsMimeType("multipart", "report") ? "a delivery report"
            : type.IsMimeType("multipart", "encrypted") || type.IsMimeType("application", "pkcs7-mime") ? "encrypted"
            : type.IsMimeType("text", "calendar") ? "an invitation"
            : message.From.Mailboxes.Any(sender => MailSystem().IsMatch(sender.Address)) ? "a delivery report"
            : message.Headers["Auto-Submitted"] is { } sent
                && sent.StartsWith("auto-replied", StringComparison.OrdinalIgnoreCase)
            || AutomaticReply().IsMatch(message.Subject ?? "")
                ? "an automatic reply"
            : null;
    }

    // RFC 5321, section 4.5.5: reports come from the mail system.
    [GeneratedRegex("^(?:mailer-daemon|postmaster)@", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex MailSystem();

    // Mail programs write it before the subject that they answer.
    [GeneratedRegex(
        @"^(?:automatic\sreply|auto(?:matische)?[\s-]?(?:reply|antwort)|out\sof\s(?:the\s)?office|abwesenheitsnotiz"
            + @"|réponse\sautomatique|respuesta\sautomática|resposta\sautomática|risposta\sautomatica"
            + @"|automatisch\santwoord|autosvar|automaattinen\svastaus|автоответ)\s?:",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex AutomaticReply();

    /// <summary>
    /// The page in a web archive (MHTML, RFC 2557), and its address; null if the document is another message. Browsers
    /// save pages as a message to nobody, whose first text has the page's address.
    /// </summary>
    public static (byte[] Page, string Type, Uri Address)? FindSavedPage(byte[] content)
    {
        try
        {
            using var stream = new MemoryStream(content);
            var message = MimeMessage.Load(new ParserOptions { MaxMimeDepth = 20 }, stream);
            return
                message.To.Count == 0
                && message.BodyParts.OfType<TextPart>().FirstOrDefault(part => part.IsHtml) is { } page
                && (page.ContentLocation ?? WebAddress.Resolve(message.Headers["Snapshot-Content-Location"]))
                    is { IsAbsoluteUri: true, Scheme: "http" or "https" } address
                ? (Decode(page), page.ContentType.ToString(), address)
                : null;
        }
        catch (Exception exception) when (exception is FormatException or IOException)
        {
            return null;
        }
    }

    private static List<AttachedFile> ReadPictures(List<MimePart> parts) =>
        [
            .. parts
                .Where(IsPicture)
                .Take(MaxPictures)
                .Select((part, index) => new AttachedFile($"{index + 1}-{part.FileName ?? "picture"}", Decode(part))),
        ];

    // Logos stand in the text of a mail; pictures for the paper are attached.
    private static bool IsPicture(MimePart part) =>
        part.ContentType.IsMimeType("image", "*")
        && !part.ContentType.IsMimeType("image", "svg+xml")
        && part.IsAttachment;

    // Agencies and forms also send their data as the text itself.
    private static bool IsData(string text) => DataStart().IsMatch(text) || TelegramReader.IsTelegram(text);

    private static bool IsDocument(MimePart part) =>
        part.ContentType.IsMimeType("application", "json")
        || part.ContentType.MediaSubtype.EndsWith("xml", StringComparison.OrdinalIgnoreCase)
        || Path.GetExtension(part.FileName ?? "").ToLowerInvariant() is ".xml" or ".json" or ".nitf";

    private static byte[] Decode(MimePart part)
    {
        using var stream = new MemoryStream();
        part.Content?.DecodeTo(stream);
        return stream.ToArray();
    }

    [GeneratedRegex(@"^[A-Za-z][A-Za-z0-9-]{1,60}:", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Field();

    [GeneratedRegex(
        @"^(?:from|to|cc|subject|sent|date|message-id|mime-version|received|return-path|reply-to|delivered-to"
            + @"|content-type|x-[a-z-]+):",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex KnownField();

    [GeneratedRegex(
        @"^(?:\s*(?:(?:re|aw|fwd?|wg|tr|sv|vs|rv|press\srelease|pressemitteilung)\s*:|\[[^\]]{1,40}\]))+",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Prefix();

    [GeneratedRegex(@"<img\b[^<>]{0,2000}?\bcid:[^<>]{0,2000}>", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex InlinePicture();

    [GeneratedRegex(
        @"^\W*(?:-+\s?(?:original message|forwarded message|ursprüngliche nachricht|weitergeleitete nachricht"
            + @"|message d'origine|message transféré)\s?-+|begin forwarded message:)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Original();

    [GeneratedRegex(
        @"^\s*\*?(?:from|to|cc|bcc|sent|subject|date|reply-to|von|an|gesendet|betreff|datum|de|à|envoyé|objet"
            + @"|para|asunto|enviado)\s?:\*?\s",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex CopiedField();

    [GeneratedRegex(
        @"\bto\sunsubscribe\b|\bunsubscribe\s(?:here|from\sthis|now|<)|\bnewsletter\s(?:abbestellen|abmelden)\b"
            + @"|\bse\sdésinscrire\b|\bse\sdésabonner\b|\bdarse\sde\sbaja\b|\bcancelar\s(?:la\s)?suscripción\b",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Unsubscribe();

    [GeneratedRegex(@"<(?:p|div|td|li)\b", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex Block();

    [GeneratedRegex(
        @"^\s{0,100}(?:\{\s{0,20}""|\[\s{0,20}\{|<(?:\?xml|nitf|newsml|newsitem|newsmessage)\b)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex DataStart();

    // "To see this message, use a program that shows HTML." and nothing else.
    [GeneratedRegex(
        @"^<p>(?=.{0,300}$)[^<]*\b(?:html|browser|navigateur|navegador|online)\b[^<]*</p>$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex NoHtmlNotice();

    private const string ClosingWords =
        @"(?:(?:with\s)?(?:kind|best|warm)(?:est)?\s(?:regards|wishes)|regards|sincerely|cheers"
        + @"|yours\s(?:sincerely|faithfully|truly)"
        + @"|(?:mit\s)?(?:freundliche|beste|herzliche|viele|liebe)[nm]?\s(?:gr(?:ü|ue)(?:ß|ss)e?n?)"
        + @"|(?:bien\s)?cordialement|(?:un\s)?(?:cordial\s)?saludos?(?:\scordial(?:es)?)?|atentamente"
        + @"|atenciosamente|cordiali\ssaluti|distinti\ssaluti|met\svriendelijke\sgroet(?:en)?"
        + @"|med\s(?:vänlig|vennlig|venlig)\s?hils(?:en|ning)|med\svänliga?\shälsning(?:ar)?"
        + @"|с\sуважением|saygılarımızla|saygılarımla)[\s,.!]{0,5}";

    // The greeting, or what a press release has below its text: its end, people to ask, a notice of secrecy.
    [GeneratedRegex(
        @"^\s*(?:"
            + ClosingWords
            + @"$|(?:#\s?){2,5}$|-\s?(?:30|ends?|ende)\s?-$"
            + @"|(?:(?:media|press|news)\s(?:contacts?|enquiries|inquiries)|for\s(?:more|further)\sinformation"
            + @"|notes?\sto\seditors?|presse-?kontakt|ansprechpartner(?:in)?|rückfragen"
            + @"|contacts?\s(?:presse|médias?|stampa)|contacto\sde\sprensa|press?e?kontakt(?:er)?|lisätiedot"
            + @"|(?:för|for)\s(?:mere?|ytterligare|yderligere)\s(?:information|informasjon|opplysninger)"
            + @"|pour\s(?:plus\sd['’]informations?|toute\sinformation)|voor\smeer\sinformatie"
            + @"|para\sm[áa]i?s\sinforma(?:ción|ções)|per\s(?:maggiori|ulteriori)\sinformazioni)\b.{0,80}:"
            + @"|(?:this|diese|ce|este)\s(?:e-?mail|message|mail|nachricht|mensaje)\b.{0,80}"
            + @"\b(?:confidential|vertraulich\w*|intended|confidentiel\w*|confidencial))",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Closing();

    [GeneratedRegex(
        @"^\W*(?:(?:for\simmediate\s|press\s|news\s|media\s)release|presse-?(?:mitteilung|information)"
            + @"|communiqué(?:\sde\spresse)?|comunicado\sde\s(?:prensa|imprensa)|comunicato\sstampa|persbericht"
            + @"|pressmeddelande|pressemeddelelse|pressemelding|lehdistötiedote|tiedote|nota\sde\sprensa"
            + @"|informacja\sprasowa|tisková\szpráva|basın\sbülteni|пресс-релиз)\W*$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ReleaseLabel();

    [GeneratedRegex(@"^\s*(?:fwd?|wg|tr|vs|rv)\s*:", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex ForwardPrefix();

    [GeneratedRegex(
        @"<(?:p|div)\b[^<>]{0,500}>\s*(?:<(?:span|font|b|strong)\b[^<>]{0,500}>\s*){0,4}" + ClosingWords + "<",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ClosingParagraph();

    [GeneratedRegex(@"\n[ \t]*\n\s*", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex EmptyLine();
}
