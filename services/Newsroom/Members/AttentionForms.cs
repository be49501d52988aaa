using System.Globalization;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Site.Members;

namespace Broadsheet.Newsroom.Members;

/// <summary>The page of the discrepancies between the site and Stripe, and the forms of their remedies.</summary>
internal sealed class AttentionForms(MemberClient members, TierForms tiers, AuditLog audit, Actor actor)
{
    public const string Url = MembershipRoutes.Url + "/attention";

    public static void Map(RouteGroupBuilder group)
    {
        group.MapGet("", (int? skip, string? done, AttentionForms forms) => forms.ShowAsync(skip ?? 0, done));
        group.MapPost("", (IFormCollection form, AttentionForms forms) => forms.ActAsync(form)).WithPlainField("key");
    }

    private async Task<IResult> ShowAsync(int skip, string? done, Problem? problem = null)
    {
        var list = await members.ListAttentionAsync(skip);
        return list.Ok
            ? PageResults.RenderForm<AttentionPage>(
                new
                {
                    List = list.Value,
                    skip,
                    done,
                },
                problem
            )
            : PageResults.Error(list.Problem);
    }

    private async Task<IResult> ActAsync(IFormCollection form)
    {
        var customer = form.GetText("customer");
        var member = form.GetText("member");
        var hasEnd = DateTimeOffset.TryParse(form["until"], CultureInfo.InvariantCulture, out var end);
        var problem = form.GetText("action") switch
        {
            "compare" => await members.RequestComparisonAsync(),
            "product" => await tiers.AddProductAsync(form.GetText("tier"), form.GetText("product"))
                ?? await members.RequestComparisonAsync(),
            "link" => await RecordAsync("members.linked", await members.LinkAsync(customer, form.GetText("email"))),
            "grant" when hasEnd => await RecordAsync(
                "members.granted",
                await members.GrantAsync(member, new(form.GetText("tier"), end, GrantOrigin.Complimentary))
            ),
            "cancel" => await RecordAsync(
                "members.cancelled",
                member,
                await members.CancelAsync(customer, form.GetText("subscription"))
            ),
            "dismiss" => await RecordAsync(
                "members.dismissed",
                member,
                await members.DismissAsync(customer, form.GetText("key"))
            ),
            _ => new Problem("Press one of the page's buttons.").WithCode("incomplete"),
        };
        return problem is null ? Results.Redirect(Url + "?done=settled") : await ShowAsync(0, null, problem);
    }

    private Task<Problem?> RecordAsync(string act, Result<MemberReport> change) =>
        RecordAsync(act, change.Value?.Id, change.Problem);

    private async Task<Problem?> RecordAsync(string act, string? member, Problem? problem)
    {
        if (problem is null)
            await audit.RecordAsync(actor, act, member, Url);
        return problem;
    }
}
