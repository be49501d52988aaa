using System.Collections.Concurrent;
using System.Threading.RateLimiting;
using Broadsheet.Audience.Members;
using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Audience;
using Broadsheet.Mail;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Sendings;

/// <summary>Sends to readers' addresses through the relay.</summary>
internal sealed class MailChannel(
    DocumentCollection<Reader> readers,
    ReaderStore store,
    MemberStore members,
    Mailer mailer,
    IOptions<AudienceOptions> options,
    IOptions<SiteOptions> site
) : IChannel, IDisposable
{
    private readonly ConcurrentBag<MailConnection> idle = [];

    private readonly TokenBucketRateLimiter? pace = options.Value.MailsPerSecond is > 0 and var rate
        ? new(
            new()
            {
                TokenLimit = rate,
                TokensPerPeriod = rate,
                ReplenishmentPeriod = TimeSpan.FromSeconds(1),
                QueueLimit = options.Value.Connections,
            }
        )
        : null;

    public bool IsPush => false;

    public bool IsSaving => mailer.Relay is null;

    public int Concurrency => options.Value.Connections;

    // Random, so that no article can have it in its text.
    public string TokenPlaceholder { get; } = Secrets.CreateToken();

    /// <summary>
    /// The Message-ID of a reader's mail, before its domain. A bounce quotes it, and nobody can guess it.
    /// </summary>
    public static string CreateKey(string sendingId, Reader reader) =>
        $"{sendingId}.{reader.Id}.{Secrets.Sign(reader.Token, sendingId)}";

    public Task<long> CountAsync(Sending sending, CancellationToken cancellation) =>
        readers.CountAsync(Reader.SelectSubscribers(sending.Newsletter), cancellation);

    public async Task<(List<string> Ids, string? Last)> ListAsync(
        Sending sending,
        int limit,
        CancellationToken cancellation
    )
    {
        var page = await store.ListAsync(sending.Cursor, limit, cancellation);
        return (
            [.. page.Where(reader => reader.Gets(sending.Newsletter)).Select(reader => reader.Id)],
            page is [.., var last] ? last.Id : null
        );
    }

    public async Task<Addressee?> FindAsync(Sending sending, string id, CancellationToken cancellation)
    {
        using var turn = pace is null ? null : await pace.AcquireAsync(1, cancellation);
        return
            await readers.FindAsync(id, cancellation) is { } reader
            && reader.Gets(sending.Newsletter)
            && ChooseStories(sending, reader) is [_, ..] stories
            ? new(stories, (message, limit) => SendAsync(sending, reader, message, limit))
            {
                Levels = members.ListLevels(await members.FindAsync(reader)),
            }
            : null;
    }

    public async Task CloseAsync()
    {
        while (idle.TryTake(out var connection))
            await connection.DisposeAsync();
    }

    public void Dispose() => pace?.Dispose();

    private string[] ChooseStories(Sending sending, Reader reader)
    {
        var all = sending.ListArticleIds();
        if (sending.Kind != MessageKind.Digest)
            return all[..1];
        // The sections were chosen among those of the reader's own edition.
        return reader.Sections.Count == 0 || site.Value.GetEditionLanguage(reader.Language) != sending.Language
            ? all
            : [.. all.Where((_, at) => ChosenSections.Include(reader.Sections, sending.Sections[at], site.Value))];
    }

    private async Task<MailResult> SendAsync(
        Sending sending,
        Reader reader,
        RenderedMessage message,
        CancellationToken limit
    )
    {
        var mail = new OutgoingMail(reader.Email!, message.Subject, Personalise(message.Text))
        {
            Html = Personalise(message.Html),
            Key = CreateKey(sending.Id, reader),
            UnsubscribeUrl = site.Value.AddressOf(AccountPaths.GetUnsubscribePath(reader.Token, sending.Newsletter)),
        };
        var connection = idle.TryTake(out var open) ? open : mailer.CreateConnection();
        var result = await connection.SendAsync(mail, limit);
        idle.Add(connection);
        if (result.Outcome == MailOutcome.BadAddress)
            await store.SuppressAsync(reader.Id, Suppression.Bounce, CancellationToken.None);
        return result;

        string Personalise(string part) => part.Replace(TokenPlaceholder, reader.Token, StringComparison.Ordinal);
    }
}
