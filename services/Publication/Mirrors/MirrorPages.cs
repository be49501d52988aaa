using Broadsheet.Api.Ops;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using static Broadsheet.Api.Ops.OpsPage;

namespace Broadsheet.Publication.Mirrors;

/// <summary>The operators' page on which mirrors are switched on and off.</summary>
internal static class MirrorPages
{
    public static void MapMirrorPages(this RouteGroupBuilder pages)
    {
        pages.MapGet("/mirrors", (OpsRequest request, MirrorService mirrors) => ListAsync(request, mirrors, null));
        pages.MapPost(
            "/mirrors/{host}/on",
            (string host, OpsRequest request, MirrorService mirrors, MirrorChecker checks) =>
                SwitchAsync(host, on: true, request, mirrors, checks)
        );
        pages
            .MapPost(
                "/mirrors/{host}/off",
                (string host, OpsRequest request, MirrorService mirrors, MirrorChecker checks) =>
                    SwitchAsync(host, on: false, request, mirrors, checks)
            )
            .AllowDiskReserve();
    }

    private static async Task<IResult> SwitchAsync(
        string host,
        bool on,
        OpsRequest request,
        MirrorService mirrors,
        MirrorChecker checks
    )
    {
        if (!mirrors.Addresses.ContainsKey(host))
            return await ListAsync(
                request,
                mirrors,
                new(request.Page["mirrors.unknown"], StatusCodes.Status404NotFound)
            );
        await mirrors.ChangeAsync(host, state => state with { On = on }, request.Aborted);
        if (on)
            checks.CheckNow();
        return request.Finish("mirrors", on ? "mirror.on" : "mirror.off", host);
    }

    private static async Task<IResult> ListAsync(OpsRequest request, MirrorService mirrors, Problem? problem)
    {
        var all = await mirrors.ListAsync(request.Aborted);
        return request.Show(request.Page["mirrors.title"], page => List(page, all), problem);
    }

    private static SafeHtml List(OpsPage page, IReadOnlyList<MirrorReport> mirrors) =>
        SafeHtml.Join([
            page.Heading(page["mirrors.title"], page["mirrors.about"]),
            page.Entries(mirrors.Select(mirror => Row(page, mirror)), "mirrors.none"),
        ]);

    private static SafeHtml Row(OpsPage page, MirrorReport mirror)
    {
        var state = mirror switch
        {
            { On: false } => page.Badge("", "state.off"),
            { Reachable: true } => page.Badge("good", "state.reachable"),
            { Problem: null } => page.Badge("warn", "state.unchecked"),
            _ => page.Badge("bad", "state.unreachable"),
        };
        return Entry(
            SafeHtml.Join([Isolate(mirror.Host), state], " "),
            [
                page.Facts(mirror.Address, mirror.Since is { } since ? page["mirrors.since", page.Date(since)] : null),
                SafeHtml.If(mirror.Problem is not null, () =>
                    SafeHtml.Format($"""<p class="failing" lang="en" dir="ltr">{mirror.Problem}</p>""")
                ),
            ],
            mirror.On
                ? page.Action($"mirrors/{mirror.Host}/off", "mirrors.off")
                : page.Action($"mirrors/{mirror.Host}/on", "mirrors.on")
        );
    }
}
