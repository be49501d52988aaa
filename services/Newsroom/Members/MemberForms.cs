using System.Globalization;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Members;

/// <summary>Lists members and changes their grants. URLs and the audit log have ids, never addresses.</summary>
internal sealed class MemberForms(
    MemberClient members,
    AuditLog audit,
    Actor actor,
    UiText text,
    IOptions<SiteOptions> site
)
{
    public async Task<IResult> ListAsync(
        MemberQuery? query = null,
        string? done = null,
        Problem? problem = null,
        string? email = null
    )
    {
        query ??= new();
        var overview = await members.ReadOverviewAsync();
        var found = await members.ListAsync(query with { Email = query.Email == "" ? null : query.Email });
        return (overview.Problem ?? found.Problem) is { } refusal
            ? PageResults.Error(refusal)
            : PageResults.RenderForm<MembersPage>(
                new
                {
                    Overview = overview.Value,
                    Found = found.Value,
                    query,
                    done,
                    email,
                },
                problem
            );
    }

    public async Task<IResult> ShowAsync(string id, string? done = null, Problem? problem = null)
    {
        var member = await members.FindAsync(id);
        return member.Ok
            ? PageResults.RenderForm<MemberPage>(new { Member = member.Value, done }, problem)
            : PageResults.Error(member.Problem);
    }

    public async Task<IResult> AddAsync(string email)
    {
        var added = await members.AddAsync(email);
        return added.Ok
            ? await FinishAsync(added.Value.Id, added, "members.added")
            : await ListAsync(problem: added.Problem, email: email);
    }

    public async Task<IResult> GrantAsync(string id, IFormCollection form)
    {
        DateTimeOffset? end = null;
        if (form.GetText("lastDay") is { Length: > 0 } typed)
        {
            if (
                !DateOnly.TryParseExact(typed, "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
                || day == DateOnly.MaxValue
            )
                return await ShowAsync(id, problem: new Problem(text["members.badDay"]).At("lastDay"));
            var local = day.ToDateTime(new(23, 59, 59));
            end = new(local, site.Value.FindZone().GetUtcOffset(local));
        }
        var granted = await members.GrantAsync(id, new(form.GetText("tier"), end, GrantOrigin.Complimentary));
        return await FinishAsync(id, granted, "members.granted");
    }

    public async Task<IResult> RevokeAsync(string id, string tier, GrantOrigin origin) =>
        await FinishAsync(id, await members.RevokeAsync(id, tier, origin), "members.revoked");

    public async Task<IResult> MoveAsync(string id, string email) =>
        await FinishAsync(id, await members.MoveAsync(id, email), "members.moved");

    public async Task<IResult> LinkAsync(string id, string customer)
    {
        var member = await members.FindAsync(id);
        return await FinishAsync(
            id,
            member.Ok ? await members.LinkAsync(customer, member.Value.Email) : member,
            "members.linked"
        );
    }

    public async Task ExportAsync(AudienceClient audience, HttpContext context)
    {
        await audit.RecordAsync(actor, "members.exported", url: MembershipRoutes.Url);
        await audience.ExportAsync(context, PageResults.Error, "members");
    }

    public async Task<IResult> EraseAsync(string id)
    {
        if (await members.EraseAsync(id) is { } problem)
            return await ShowAsync(id, problem: problem);
        await audit.RecordAsync(actor, "members.erased", id);
        return Results.Redirect(MembershipRoutes.Url + "?done=erased");
    }

    private async Task<IResult> FinishAsync(string id, Result<MemberReport> change, string act)
    {
        if (!change.Ok)
            return await ShowAsync(id, problem: change.Problem);
        var url = $"{MembershipRoutes.Url}/{id}";
        await audit.RecordAsync(actor, act, id, url);
        return Results.Redirect(url + "?done=saved");
    }
}
