using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Connections;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Site.Social;
using Broadsheet.Site.Terms;

namespace Broadsheet.Newsroom.Social;

/// <summary>The page that connects social accounts.</summary>
internal sealed class SocialAccountForms(IngestionClient api, AuditLog audit, Actor actor, UiText text)
{
    public const string Url = "/newsroom/social";

    private const int MaxSections = 500;

    public static void Map(RouteGroupBuilder pages)
    {
        var group = pages.MapGroup("/social").Require(Permissions.Administer);
        group.MapGet("", (string? done, SocialAccountForms forms) => forms.ShowAsync(done));
        group.MapPost("", (IFormCollection form, SocialAccountForms forms) => forms.SaveAsync(form)).AllowDiskReserve();
    }

    private async Task<IResult> ShowAsync(
        string? done,
        Problem? problem = null,
        string? id = null,
        SocialAccountOrder? typed = null
    )
    {
        var accounts = await api.Social.ListAccountsAsync();
        if (!accounts.Ok)
            return PageResults.Error(accounts.Problem);
        var terms = (await api.Terms(TermKind.Section).ListAsync(MaxSections).RequireAsync()).Items;
        return PageResults.RenderForm<SocialAccountsPage>(
            new
            {
                Accounts = accounts.Value,
                Sections = terms,
                done,
                TypedId = id,
                typed,
            },
            problem
        );
    }

    private Problem AddNextStep(Problem problem)
    {
        if (text.Find($"social.cause.{problem.Arguments?.GetValueOrDefault("cause")}") is not { } step)
            return problem;
        return problem with { Detail = $"{step}\n{problem.Detail}" };
    }

    private async Task<IResult> SaveAsync(IFormCollection form)
    {
        var id = Find("id");
        var order = new SocialAccountOrder
        {
            Network = Enum.TryParse<SocialNetwork>(Find("network"), out var network) ? network : null,
            Server = Find("server"),
            Name = Find("name"),
            Token = Find("token"),
            Mode = Enum.TryParse<PostingMode>(Find("mode"), out var mode) ? mode : PostingMode.Chosen,
            Language = Find("language"),
            Sections = [.. form["sections"].OfType<string>()],
            Mirror = Find("mirror"),
        };
        var isRemoval = id is not null && form.ContainsKey("remove");
        var changed = await (
            isRemoval
                ? api.Social.DisconnectAsync(id!)
                : api.Social.SaveAccountAsync(id, order, ConnectionChanges.IsTested(form))
        );
        if (!changed.Ok)
            return await ShowAsync(null, AddNextStep(changed.Problem), id, order);
        await audit.RecordAsync(actor, isRemoval ? "social.removed" : "social.saved", changed.Value.Name, Url);
        return ConnectionChanges.Finish(form, Url, "socialSaved");

        string? Find(string name) => form.GetText(name) is { Length: > 0 } value ? value : null;
    }
}
