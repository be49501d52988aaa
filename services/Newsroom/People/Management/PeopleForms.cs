using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Mail.Sending;
using Broadsheet.Site.Urls;

namespace Broadsheet.Newsroom.People.Management;

/// <summary>The pages below <c>/newsroom/people</c>, for administrators.</summary>
internal static class PeopleForms
{
    public static void Map(IEndpointRouteBuilder pages)
    {
        var group = pages.MapGroup("/people");
        group.MapGet("", (string? done) => PageResults.Render<PeoplePage>(new { done }));
        group.MapPost("", InviteAsync);
        group
            .MapPost("/invitations/{id}/revoke", async (string id, LinkIssuer issuer) =>
                await issuer.RevokeInvitationAsync(id) is { } problem
                    ? PageResults.RenderForm<PeoplePage>(new { }, problem)
                    : Results.Redirect("/newsroom/people?done=revoked")
            )
            .AllowDiskReserve();
        group.MapGet("/{id}", (string id, string? done, PeopleAdministration people) =>
            ShowAsync(people, id, person => PageResults.Render<PersonPage>(new { person, done }))
        );
        group.MapPost(
            "/{id}",
            async (string id, IFormCollection form, PeopleAdministration people, KnownSections sections, UiText text) =>
                await FinishAsync(
                    people,
                    id,
                    await CheckSectionsAsync(form, sections, text)
                        ?? await people.GrantAsync(id, form.GetText("role"), form.GetList("sections")),
                    form
                )
        );
        group
            .MapPost("/{id}/disable", async (string id, PeopleAdministration people) =>
                await FinishAsync(people, id, await people.SetDisabledAsync(id, true))
            )
            .AllowDiskReserve();
        group.MapPost("/{id}/enable", async (string id, PeopleAdministration people) =>
            await FinishAsync(people, id, await people.SetDisabledAsync(id, false))
        );
        group
            .MapPost("/{id}/sign-out", async (string id, IFormCollection form, PeopleAdministration people) =>
                await FinishAsync(people, id, await people.SignOutAsync(id, form["id"]))
            )
            .AllowDiskReserve();
        group.MapPost("/{id}/recovery-link", IssueRecoveryAsync).AllowDiskReserve();
        group.MapPost("/{id}/export", ExportAsync).AllowDiskReserve();
        group
            .MapPost("/{id}/erase", async (string id, StaffData data, PeopleAdministration people) =>
                await data.EraseAsync(id) is { } problem
                    ? await FinishAsync(people, id, problem)
                    : Results.Redirect("/newsroom/people?done=erased")
            )
            .AllowDiskReserve();
    }

    private static async Task<IResult> ExportAsync(string id, StaffData data, PeopleAdministration people)
    {
        var records = await data.ExportAsync(id);
        if (!records.Ok)
            return await FinishAsync(people, id, records.Problem);

        var json = JsonSerializer.SerializeToUtf8Bytes(records.Value, JsonDefaults.Options);
        return Results.File(json, "application/json", "personal-data.json");
    }

    // The link is in the response and not behind a redirect, because only its hash is stored.
    private static async Task<IResult> InviteAsync(
        IFormCollection form,
        LinkIssuer issuer,
        DirectMailer mailer,
        Actor actor,
        KnownSections sections,
        UiText text
    )
    {
        var invited = form.GetText("email");
        var link = await CheckSectionsAsync(form, sections, text)
            ?? await issuer.InviteAsync(invited, form.GetText("role"), form.GetList("sections"));
        if (link.Problem is { } problem)
            return PageResults.RenderForm<PeoplePage>(new { Typed = form }, problem);
        var attempt = await mailer.SendInvitationAsync(invited, actor.Name, link.Value!);
        return PageResults.Render<PeoplePage>(
            new
            {
                Link = link.Value,
                invited,
                attempt,
            }
        );
    }

    // A limit to a mistyped section would give its person an empty desk.
    private static async Task<Problem?> CheckSectionsAsync(IFormCollection form, KnownSections sections, UiText text)
    {
        var names = form.GetList("sections") ?? [];
        if (form.ContainsKey("newSection") || !PersonFields.AreSections(names))
            return null;
        foreach (var name in names.Except(form.GetList("formerSections") ?? []))
        {
            if (!await sections.IsNewAsync(name.Split('/')))
                continue;
            var meant = (await sections.ListAsync()).Find(known => Slug.Create(known[^1]) == Slug.Create(name));
            var message = meant is null
                ? text["people.newSection", name]
                : text["people.subsection", string.Join('/', meant)];
            return new Problem(message, StatusCodes.Status409Conflict).At("sections");
        }
        return null;
    }

    private static async Task<IResult> IssueRecoveryAsync(string id, LinkIssuer issuer, PeopleAdministration people)
    {
        var link = await issuer.IssueRecoveryAsync(id);
        return link.Ok
            ? await ShowAsync(people, id, person => PageResults.Render<PersonPage>(new { person, Link = link.Value }))
            : await FinishAsync(people, id, link.Problem);
    }

    private static async Task<IResult> FinishAsync(
        PeopleAdministration people,
        string id,
        Result<Person> result,
        IFormCollection? typed = null
    ) =>
        result.Ok
            ? Results.Redirect(result.Value.PageUrl + "?done=saved")
            : await ShowAsync(people, id, person =>
                PageResults.RenderForm<PersonPage>(new { person, typed }, result.Problem)
            );

    private static async Task<IResult> ShowAsync(PeopleAdministration people, string id, Func<Person, IResult> render)
    {
        var found = await people.FindAsync(id);
        return found.Ok ? render(found.Value) : PageResults.Error(found.Problem);
    }
}
