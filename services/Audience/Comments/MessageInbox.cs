using System.Net;
using Broadsheet.Audience.Account;
using Broadsheet.Clients.Comments;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.People;
using Broadsheet.Mail;
using Broadsheet.Site.Comments;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Comments;

/// <summary>Keeps the messages of the contact form for editors.</summary>
internal sealed class MessageInbox(
    DocumentCollection<ReaderMessage> messages,
    SignUpLimits limits,
    DeskReach reach,
    TimeProvider time
)
{
    private static readonly Problem Missing = new("There is no such message.", StatusCodes.Status404NotFound);

    public static DocumentQuery<ReaderMessage> Select(bool isHandled, string? after) =>
        // Keys begin with a digit, and so are less than any letter.
        new(ReaderMessage.ByIsHandled.Is(isHandled), ReaderMessage.ByOrder.LessThan(after ?? "z"))
        {
            OrderBy = ReaderMessage.ByOrder,
            IsDescending = true,
            Limit = DeskReach.BatchSize,
        };

    /// <summary>Stores a message as its sender has typed it. The same one on the same day is stored once.</summary>
    public async Task<FormRefusal?> AddAsync(ReaderMessage typed, string? memberId, IPAddress? client)
    {
        var fault = FormRefusal.CheckText(typed.Text, CommentLimits.MessageLength)
            ?? FormRefusal.CheckLength(typed.Passage ?? "", CommentLimits.NoteLength);
        if (fault is not null)
            return fault;
        var email = EmailAddress.Parse(typed.Email);
        if (email is null && typed.Email is not null)
            return new(CommentNotice.BadAddress);
        var now = time.Now();
        var (id, known) = await RecordKeys.FindAsync(
            messages,
            now.UtcDateTime.Date,
            email,
            typed.ArticleId,
            typed.Passage,
            typed.Text
        );
        if (known is not null)
            return null;
        if (!await FormLimits.Messages.TryCountAsync(limits, memberId, client))
            return new(CommentNotice.TooMany);

        var message = typed with
        {
            Id = id,
            Email = email,
            AddressHash = email is null ? null : DataSubject.DeriveId(PersonKind.Reader, email),
            Order = RecordKeys.GetOrder(now, id),
            Created = now,
            Changed = now,
        };
        await messages.UpsertAsync(id, other => other ?? message, default);
        return null;
    }

    public async Task<Result<MessageList>> ListAsync(
        bool isHandled,
        string? after,
        string? sections,
        int limit = DeskReach.PageSize
    )
    {
        var page = await reach.ReadPageAsync(
            key => messages.ListAsync(Select(isHandled, key), default),
            message => message.Order,
            after,
            sections,
            limit
        );
        return new MessageList([.. page.Items.Select(item => Describe(item.Record, item.Article))], page.Next);
    }

    public async Task<Result<MessageDetails>> FindAsync(string id, string? sections)
    {
        if (await messages.FindAsync(id, default) is not { Order: not null } message)
            return Missing;
        // Only a section limit needs the article.
        var article = await reach.FindAsync(message.ArticleId ?? "", sections).CatchOutageAsync();
        if (article.Ok || sections is null)
            return Describe(message, article.Value);
        return article.Problem.Status == StatusCodes.Status404NotFound ? Missing : article.Problem;
    }

    public Task<Problem?> MarkAsync(string id, bool isHandled, string? sections) =>
        ChangeAsync(id, message => message.Mark(isHandled, time.Now()), sections);

    public Task<Problem?> DeleteAsync(string id, string? sections) =>
        ChangeAsync(id, message => message.Delete(), sections);

    private static MessageDetails Describe(ReaderMessage message, CommentedArticle? article) =>
        new(message.Id, message.Text, message.Email, message.Created, message.IsHandled)
        {
            ArticleId = article?.Id,
            Headline = article?.Headline,
            Version = message.Version,
            CurrentVersion = article?.Version,
            Passage = message.Passage,
        };

    private async Task<Problem?> ChangeAsync(string id, Func<ReaderMessage, ReaderMessage> change, string? sections)
    {
        if ((await FindAsync(id, sections)).Problem is { } problem)
            return problem;
        await messages.ChangeAsync(id, change, default);
        return null;
    }
}
