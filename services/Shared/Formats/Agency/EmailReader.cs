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

    // A press release may name thousands of recipients, and mail servers sign their reports without a domain.
    private static readonly ParserOptions Options = new()
    {
        MaxMimeDepth = 20,
        MaxHeaderLength = int.MaxValue,
#pragma warning disable CS0618 // MimeKit has no other way to read such an address.
        AllowAddressesWithoutDomain = true,
#pragma warning restore CS0618
    };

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
        content = TrimStart(content);
        var isMailbox = content.AsSpan().StartsWith("From "u8);
        // Only a line with an address and a date begins a message. Others are text, which some programs mark by ">".
        if (isMailbox)
            content = Encoding.Latin1.GetBytes(TextFrom().Replace(Encoding.Latin1.GetString(content), " From "));
        try
        {
            using var stream = new MemoryStream(content);
            var parser = new MimeParser(Options, stream, isMailbox ? MimeFormat.Mbox : MimeFormat.Entity);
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

    // An empty line would end the header before it has begun.
    private static byte[] TrimStart(byte[] content) =>
        content.AsSpan(content.AsSpan().StartsWith("\uFEFF"u8) ? 3 : 0).TrimStart(" \t\r\n"u8).ToArray();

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
                .Then<AgencyDocument>(attached => AddCover(attached, message) with { Files = ReadPictures(parts) });
        // A message that is forwarded as a file counts more than the note with it, like any other document.
        var forwarded = message
            .BodyParts.OfType<MessagePart>()
            .Select(part => part.Message)
            .OfType<MimeMessage>()
            .ToList();
        if (forwarded.Count > 0 && depth < MaxForwards)
            return AgencyDocument
                .Join([.. forwarded.Take(MaxMessages).Select(inner => Read(inner, depth + 1))])
                .Then<AgencyDocument>(inner => AddCover(inner, message));
        if (ReadForm(message) is { } form)
            return new AgencyDocument([form], []);
        return message.TextBody is { } text && IsData(text)
            ? AgencyDocument
                .Read(text)
                .Then<AgencyDocument>(document =>
                    document with
                    {
                        Items = [.. document.Items.Select(item => item.AddOtherTexts([message.Subject ?? ""]))],
                        Files = ReadPictures(parts),
                    }
                )
            : ReadText(message, parts);
    }

    // Web forms send what was entered as JSON, each field by its label and with a list of values.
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
                IsScheduledByDate = false,
            }.AddOtherFields(form)
            : null;

    private static string? GetGuid(MimeMessage message) => message.MessageId is { Length: > 0 } id ? "mid:" + id : null;

    // The message that comes with a document is a note to editors, and may be the only place of its embargo.
    private static AgencyDocument AddCover(AgencyDocument document, MimeMessage message)
    {
        var cover = ReadBody(message, isForwarded: false);
        cover = cover.AddEditorNotes(HtmlCleaner.ExtractText(cover.Body)) with { Doubts = [] };
        return document with { Items = [.. document.Items.Select(item => item.AddReleaseAround(cover))] };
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

    // Many mails carry both parts; the plain text has no frame of logos and links round it. In some it is only a
    // teaser, or says that the program should show the HTML.
    private static ArticleDraft ReadBody(MimeMessage message, bool isForwarded)
    {
        var plain = EmailText.ReadPlain(message.TextBody ?? "", isForwarded);
        var html = EmailText.ReadHtml(message.HtmlBody ?? "", isForwarded);
        var isPlain =
            message.HtmlBody is null
            || !NoHtmlNotice().IsMatch(plain.Body!)
                && plain.Body!.Length * MaxFrameShare > (HtmlCleaner.ExtractText(html.Body)?.Length ?? 0);
        return (isPlain ? plain : html).AddOtherTexts([message.Subject ?? "", .. plain.OtherTexts, .. html.OtherTexts]);
    }

    // The prefixes of mail programs, and the tags of mailing lists and filters.
    private static (string Prefix, bool IsForwarded) FindPrefix(string subject, bool isFromList)
    {
        var (end, isForwarded) = (0, false);
        for (var count = 0; count < MaxForwards * 2; count++)
        {
            var rest = subject[end..];
            var tag = rest.TrimStart() is ['[', ..] && rest.IndexOf(']') is > 0 and var close ? rest[..close] : null;
            var label = tag ?? EmailWords.FindLabel(rest);
            var isForward = EmailWords.Contains("forwards", label);
            if (
                !isForward
                && !EmailWords.Contains(tag is null ? "prefixes" : "tags", label)
                && !(isFromList && tag is not null)
            )
                break;
            (end, isForwarded) = (end + label!.Length + 1, isForwarded || isForward);
            isFromList &= tag is null;
        }
        return (subject[..end], isForwarded);
    }

    private static Result<AgencyDocument> ReadText(MimeMessage message, List<MimePart> parts)
    {
        var (prefix, isForwarded) = FindPrefix(message.Subject ?? "", message.Headers.Contains("List-Id"));
        var subject = PlainText.ToLine(message.Subject?[prefix.Length..]);
        var draft = ReadBody(message, isForwarded);
        if (prefix.Length > 0)
            draft = draft.AddRemoval("from the subject the prefix", prefix);
        var body = draft.Body;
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
                draft with
                {
                    Guid = GetGuid(message),
                    Headline = subject,
                    FirstPublished = message.Headers.Contains(HeaderId.Date) ? message.Date : null,
                    IsScheduledByDate = false,
                    Language = message.Headers[HeaderId.ContentLanguage]?.Split(',')[0],
                    Pictures = [.. files.Select(file => new Picture { Address = file.Address })],
                },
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

    private static string? DescribeMachineMail(MimeMessage message)
    {
        var type = message.Body?.ContentType;
        return type is null ? null
            : type.IsMimeType("multipart", "report") ? "a delivery report"
            : type.IsMimeType("multipart", "encrypted") || type.IsMimeType("application", "pkcs7-mime") ? "encrypted"
            : type.IsMimeType("text", "calendar") ? "an invitation"
            : message.From.Mailboxes.Any(sender =>
                sender.Address.Split('@')[0].ToLowerInvariant() is "mailer-daemon" or "postmaster"
            )
                ? "a delivery report"
            : message.Headers["Auto-Submitted"] is { } sent
                && sent.StartsWith("auto-replied", StringComparison.OrdinalIgnoreCase)
            || EmailWords.Contains("automaticReplies", EmailWords.FindLabel(message.Subject ?? ""))
                ? "an automatic reply"
            : null;
    }

    /// <summary>
    /// The page in a web archive (MHTML, RFC 2557), and its address; null if the document is another message. Browsers
    /// save pages as a message to nobody, whose first text has the page's address.
    /// </summary>
    public static (byte[] Page, string Type, Uri Address)? FindSavedPage(byte[] content)
    {
        try
        {
            using var stream = new MemoryStream(TrimStart(content));
            var message = MimeMessage.Load(Options, stream);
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
}
