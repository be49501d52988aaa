using System.Text.Json;
using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.People;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Account;

/// <summary>The pages behind the links of a reader's mail: choices, unsubscribing, export and erasure.</summary>
internal sealed class Preferences(
    DocumentCollection<Reader> readers,
    ReaderStore store,
    MemberStore members,
    ReaderEraser eraser,
    PersonalData data,
    SendingStore sendings,
    AccountPages pages,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    public static IResult RedirectToSaved(Reader reader) =>
        Results.Redirect(AccountPaths.WithToken(AccountPaths.Manage, reader.Token) + "&saved");

    // A suppressed address cannot choose anything, so its page must not say that a choice is saved.
    public async Task<IResult> ShowAsync(string? token, bool isSaved)
    {
        if (await store.FindByTokenAsync(token, default) is not { } reader)
            return await AskToUnsubscribeAsync(token, null);
        AccountNotice? notice = isSaved ? AccountNotice.ChoicesSaved : null;
        if (reader.Suppression is not null)
            notice = AccountNotice.Unsubscribed;
        return await pages.ShowAsync(CreateView(AccountStep.Manage, reader) with { Notice = notice });
    }

    public Task<IResult> SaveAsync(string? token, IFormCollection form) => ForReaderAsync(token, async reader =>
        {
            await ChooseAsync(reader, form, ConsentOrigin.Link);
            return RedirectToSaved(reader);
        });

    public async Task<IResult> AskToUnsubscribeAsync(string? token, string? newsletter)
    {
        if (await FindLeavingAsync(token) is not { } reader)
            return await pages.ShowExpiredAsync();
        var view = new AccountView(AccountStep.Unsubscribe, site.Value.GetEditionLanguage(reader.Language))
        {
            Token = token,
            Email = token == reader.Token ? reader.Email : null,
            Newsletters = newsletter is null ? [] : [newsletter],
        };
        return await pages.ShowAsync(view);
    }

    /// <summary>Ends one newsletter, or all. RFC 8058 allows no redirect here.</summary>
    public async Task<IResult> UnsubscribeAsync(string? token, string? newsletter)
    {
        if (await FindLeavingAsync(token) is not { } reader)
            return await pages.ShowExpiredAsync();
        var now = time.Now();
        var no = Choice.No(newsletter ?? Choice.All, ConsentOrigin.Link, now);
        // Made-up ids would let the record grow without end.
        if (
            newsletter is null
            || site.Value.FindNewsletter(newsletter) is not null
            || reader.ListWanted().Contains(newsletter)
        )
            await readers.ChangeAsync(reader.Id, known => known.Choose([no], now), CancellationToken.None);
        var view = new AccountView(
            AccountStep.Message,
            site.Value.GetEditionLanguage(reader.Language),
            AccountNotice.Unsubscribed
        )
        {
            Token = token == reader.Token ? token : null,
        };
        return await pages.ShowAsync(view);
    }

    public async Task ChooseAsync(Reader reader, IFormCollection form, ConsentOrigin origin)
    {
        var now = time.Now();
        var ticked = site
            .Value.Newsletters.Select(newsletter => newsletter.Id)
            .Where(id => form["newsletter"].Contains(id))
            .ToList();
        await readers.ChangeAsync(
            reader.Id,
            known => known.Email is null ? known : Apply(known),
            CancellationToken.None
        );

        // A box that stays as it was is no new choice.
        Reader Apply(Reader known)
        {
            var joined = ticked.Except(known.ListWanted()).Select(id => Choice.Yes(id, origin, now));
            var left = ticked is [] ? [Choice.All] : known.ListWanted().Except(ticked);
            var changed = known.Choose([.. joined, .. left.Select(id => Choice.No(id, origin, now))], now);
            return changed with { Sections = ChosenSections.Read(form), Changed = now };
        }
    }

    public Task<IResult> ExportAsync(string? token) =>
        ForReaderAsync(token, async reader =>
            await ExportAsync(new(PersonKind.Reader, reader.Id, AccountId: ""), await DescribeAsync(reader))
        );

    /// <summary>Responds with a summary, and with what every module keeps of the reader as its field records.</summary>
    public async Task<IResult> ExportAsync(DataSubject reader, object summary)
    {
        var records = await data.ExportAsync(reader, default).RequireAsync();

        var json = JsonSerializer.SerializeToNode(summary, JsonDefaults.Options)!;
        json["records"] = JsonSerializer.SerializeToNode(records, JsonDefaults.Options);
        return Results.Json(json);
    }

    /// <summary>The reader's data about newsletters. It has nothing of the account.</summary>
    public async Task<object> DescribeAsync(Reader reader) =>
        new
        {
            reader.Email,
            reader.Language,
            Newsletters = reader.ListNewsletters(),
            reader.Sections,
            reader.Suppression,
            reader.Joined,
            reader.Consents,
            Choices = reader.ListChoices(),
            Mails = (await sendings.ListRecipientsAsync(reader)).Select(mail => new
            {
                Sending = mail.SendingId,
                mail.State,
                mail.Time,
            }),
        };

    // Readers forward their newsletters, so a link must not end a membership.
    public Task<IResult> EraseAsync(string? token) => ForReaderAsync(token, async reader =>
        {
            if (await members.FindAsync(reader) is { } member && (site.Value.HasAccounts() || member.IsSupporter()))
                return await pages.ShowAsync(
                    new(AccountStep.SignIn, reader.Language, AccountNotice.SignInFirst),
                    StatusCodes.Status403Forbidden
                );
            return await eraser.EraseAsync(reader.Id) is null
                ? await pages.ShowAsync(new(AccountStep.Message, reader.Language, AccountNotice.DataErased))
                : await pages.ShowExpiredAsync();
        });

    private AccountView CreateView(AccountStep step, Reader reader) =>
        new(step, site.Value.GetEditionLanguage(reader.Language))
        {
            Token = reader.Token,
            Email = reader.Email,
            Newsletters = reader.ListNewsletters(),
            Sections = [.. reader.Sections.Select(site.Value.GetTaxonomy().ResolveSectionPath)],
        };

    private async Task<IResult> ForReaderAsync(string? token, Func<Reader, Task<IResult>> handle) =>
        await store.FindByTokenAsync(token, default) is { } reader
            ? await handle(reader)
            : await pages.ShowExpiredAsync();

    // An earlier address may have a new owner, so its links can unsubscribe but show nothing.
    private async Task<Reader?> FindLeavingAsync(string? token) =>
        await store.FindByTokenAsync(token, default) ?? await store.FindByFormerTokenAsync(token);
}
