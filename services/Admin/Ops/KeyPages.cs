using Broadsheet.Admin.Access;
using Broadsheet.Api.Ops;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Disk;
using static Broadsheet.Api.Ops.OpsPage;

namespace Broadsheet.Admin.Ops;

/// <summary>The operators' page about API keys, and its forms. A new key is shown only once.</summary>
internal static class KeyPages
{
    public static void MapKeyPages(this RouteGroupBuilder pages)
    {
        pages.MapGet("/keys", (OpsRequest request, ApiKeyService keys) => ListAsync(request, keys));
        pages.MapPost("/keys/add", AddAsync);
        pages.MapPost("/keys/{id}/remove", RemoveAsync).AllowDiskReserve();
    }

    private static async Task<IResult> AddAsync(OpsRequest request, ApiKeyService keys)
    {
        var form = request.Form;
        var added = await keys.AddAsync(
            form["label"],
            [.. form["scope"].OfType<string>()],
            request.ReadLines("sections") is [_, ..] sections ? sections : null,
            SourcePolicyFields.Read(form),
            request.Aborted
        );
        if (added.Ok)
            request.Record("key.added", await keys.DescribeAsync(added.Value.Id));
        return await ListAsync(request, keys, added.Problem, added.Value);
    }

    private static async Task<IResult> RemoveAsync(string id, OpsRequest request, ApiKeyService keys)
    {
        var name = await keys.DescribeAsync(id);
        return await keys.RemoveAsync(id, request.Aborted) is { } problem
            ? await ListAsync(request, keys, problem)
            : request.Finish("keys", "key.removed", name);
    }

    private static async Task<IResult> ListAsync(
        OpsRequest request,
        ApiKeyService keys,
        Problem? problem = null,
        NewKey? added = null
    )
    {
        var all = await keys.ListAsync(request.Aborted);
        return request.Show(request.Page["keys.title"], page => List(page, all, added), problem, refills: true);
    }

    private static SafeHtml List(OpsPage page, IReadOnlyList<KeyReport> keys, NewKey? added)
    {
        var scopes = KeyScope.All.Select(scope => page.Choice("scope", scope, scope, hint: page["scope." + scope]));
        var fields = SafeHtml.Format(
            $"""
            <h2>{page["keys.add"]}</h2>
            {page.Field("label", "keys.label", attributes: "maxlength=100 autocomplete=off dir=auto")}
            <fieldset data-field="scopes" class="fields"><legend>{page["keys.scopes"]}</legend>{scopes}</fieldset>
            {page.Lines("sections", "keys.sections", [])}
            {SourcePolicyFields.RenderForKey(page)}{page.Button("keys.add")}
            """
        );
        return SafeHtml.Join([
            page.Heading(page["keys.title"], page["keys.about"]),
            page.NewSecret("keys.new", added?.Key),
            page.Form("keys/add", "card", fields),
            page.Entries(keys.Select(key => Row(page, key)), "keys.none"),
        ]);
    }

    private static SafeHtml Row(OpsPage page, KeyReport key)
    {
        var label = key.Id == ApiKeyService.ConfiguredKeyId ? page["keys.fromSettings"] : key.Label;
        var title = Isolate(label ?? page["keys.unnamed"]);
        var policy = Line(SourcePolicyFields.Describe(page, key.Policy, key.Profile));
        if (key.MadeAt is not { } createdAt)
            return Entry(title, [Line(page["keys.configured"]), policy]);
        var sections = string.Join(", ", key.Sections ?? [page["keys.allSections"]]);
        var facts = page.Facts(
            key.Hint is null ? null : page["keys.hint", key.Hint],
            page["created", page.Date(createdAt)],
            key.LastUsed is { } used ? page["keys.used", page.Date(used)] : page["keys.unused"],
            page["keys.rights", ("rights", string.Join(", ", key.Scopes)), ("sections", sections)],
            key.Id
        );
        return Entry(title, [facts, policy], page.Confirm($"keys/{key.Id}/remove", "keys.remove"));
    }
}
