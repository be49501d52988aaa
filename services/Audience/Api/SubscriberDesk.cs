using Broadsheet.Audience.Desk;
using Broadsheet.Audience.Lists;
using Broadsheet.Audience.Payments;
using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Mail;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Broadsheet.Web;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Api;

/// <summary>Carries out the requests of the subscriber API.</summary>
internal sealed class SubscriberDesk(
    DocumentCollection<Reader> readers,
    ReaderImporter importer,
    ReaderEraser eraser,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    // A yes from a faster clock could be repeated later, and overrule a no that the reader has given since.
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromSeconds(5);
    private static readonly Problem Missing = new("There is no such subscriber.", StatusCodes.Status404NotFound);
    private static readonly Problem BadAddress = new Problem("email: give one address, like ada@example.org.")
        .WithCode("email")
        .At("email");

    public async Task<Result<SubscriberPage>> ListAsync(string? newsletter, string? after, int limit)
    {
        if (newsletter is not null && site.Value.FindNewsletter(newsletter) is null)
            return SendingDesk.UnknownNewsletter;
        var wanted = newsletter is null ? Reader.ByEmail.IsNot(null) : Reader.IsSubscriberOf(newsletter);
        var page = await readers.ListAsync(
            new(Reader.ById.GreaterThan(after ?? ""), wanted) { Limit = limit + 1 },
            default
        );
        return new SubscriberPage(
            [.. page.Take(limit).Select(SubscriberReport.From)],
            page.Count > limit ? page[limit - 1].Id : null
        );
    }

    public async Task<Result<Reader>> FindAsync(string id) =>
        await readers.FindAsync(id, default) is { IsErased: false } found ? found : Missing;

    public async Task<Result<SubscriberReport>> ReadAsync(string id) =>
        (await FindAsync(id)).Then<SubscriberReport>(reader => SubscriberReport.From(reader));

    public async Task<Result<SubscriberReport>> SearchAsync(string? address) =>
        EmailAddress.Parse(address) is { } email ? await ReadAsync(Reader.DeriveId(email)) : BadAddress;

    public async Task<Result<SubscriberReport>> ChooseAsync(ChoiceRequest request, bool isSubscribed)
    {
        var now = time.Now();
        if (isSubscribed && request.Time > now + ClockTolerance)
            return new Problem("time: this is in the future. Give the time at which the reader chose.");
        if (isSubscribed && request.Newsletter is null)
            return new Problem("newsletter: give the id of a newsletter.");
        var newsletter = site.Value.FindNewsletter(request.Newsletter);
        if (request.Newsletter is not null && newsletter is null)
            return SendingDesk.UnknownNewsletter;
        var chosen = request.Time?.ToUniversalTime().TruncateToMilliseconds();
        if (chosen > now || (chosen is null && !isSubscribed))
            chosen = now;
        var choice = new Choice(newsletter?.Id ?? Choice.All, isSubscribed, ConsentOrigin.Api, chosen, now);
        var stored = await ApplyAsync(request.Email, email => new(email, [choice]), newsletter?.Language);
        if (stored.Value is not { } reader)
            return stored.Problem!;
        if (reader.ListWanted().Any(id => newsletter is null || id == newsletter.Id) != isSubscribed)
            return new Problem(
                "The reader's opposite choice stands. Only a choice with a later time replaces it.",
                StatusCodes.Status409Conflict
            );
        return isSubscribed && reader.Suppression is not null
            ? new Problem(
                "The choice is recorded, but the address gets no mail until its suppression is lifted.",
                StatusCodes.Status409Conflict
            )
            : SubscriberReport.From(reader);
    }

    public async Task<Result<SubscriberReport>> SuppressAsync(SuppressionRequest request)
    {
        var reason = request.Reason ?? Suppression.Blocked;
        if (!Enum.IsDefined(reason))
            return new Problem("reason: give Blocked, Bounce or Complaint.");
        Choice[] choices =
            reason == Suppression.Complaint ? [Choice.No(Choice.All, ConsentOrigin.Api, time.Now())] : [];
        var suppressed = await ApplyAsync(request.Email, email => new(email, choices, reason), null);
        return suppressed.Then<SubscriberReport>(reader => SubscriberReport.From(reader));
    }

    public async Task<Result<SubscriberReport>> AllowAsync(string id) =>
        await readers.ChangeAsync(id, known => known.Allow(time.Now()), default) is { } reader
            ? SubscriberReport.From(reader)
            : Missing;

    /// <summary>Returns null, or the reason why the reader is not erased.</summary>
    public async Task<Problem?> EraseAsync(string id)
    {
        var found = await FindAsync(id);
        // A key for the mailing list must not cancel payments.
        if (found.Value?.MemberId is { } member)
            return new(
                $"This reader has an account. Erase both with DELETE /api/members/{member}.",
                StatusCodes.Status409Conflict
            );
        return found.Problem ?? await eraser.EraseAsync(id);
    }

    private async Task<Result<Reader>> ApplyAsync(
        string? address,
        Func<string, ReaderEntry> createEntry,
        string? language
    )
    {
        if (EmailAddress.Parse(address) is not { } email)
            return BadAddress;
        var changes = await importer.ApplyAsync(
            [createEntry(email.ToLowerInvariant())],
            language,
            isDryRun: false,
            default
        );
        return changes[0].After!;
    }
}
