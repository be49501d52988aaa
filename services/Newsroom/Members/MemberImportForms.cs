using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Members;

/// <summary>Takes Ghost's exports: first the tiers, then the members. No file is kept.</summary>
internal sealed class MemberImportForms(
    MemberClient members,
    TierForms tiers,
    AuditLog audit,
    Actor actor,
    HttpContext context
)
{
    private static readonly FormLimit FileLimit = new(ReaderImportReport.MaxBytes, TakesFile: true);

    public async Task<IResult> ImportTiersAsync()
    {
        var form = await RequestForm.ReadFieldsAsync(context.Request, FileLimit);
        await using var file = form.Value?.Files["export"]?.OpenReadStream() ?? Stream.Null;
        var found = form.Then(_ => GhostTiers.Read(file));
        return (found.Ok ? await tiers.MergeAsync(found.Value) : found.Problem) is { } problem
            ? Reject(problem)
            : Results.Redirect(MembershipRoutes.Url + "/import?done=saved");
    }

    public async Task<IResult> ImportMembersAsync()
    {
        var fields = await RequestForm.ReadFieldsAsync(context.Request, FileLimit);
        if (fields.Value is not { } form)
            return Reject(fields.Problem!);
        var order = new MemberImportOrder(
            await ReadAsync(form.Files["members"]),
            await ReadAsync(form.Files["bounced"]),
            form.GetText("newsletter") is { Length: > 0 } newsletter ? newsletter : null,
            IsDryRun: !form.ContainsKey("import")
        )
        {
            IsFinal = form.ContainsKey("final"),
        };
        var report = await members.ImportAsync(order);
        if (!report.Ok)
            return Reject(report.Problem);
        if (!order.IsDryRun)
            await audit.RecordAsync(actor, "members.imported", url: MembershipRoutes.Url);
        return PageResults.Render<MemberImportPage>(new { Report = report.Value, order });
    }

    private static IResult Reject(Problem problem) => PageResults.RenderForm<MemberImportPage>(new { }, problem);

    private static async Task<byte[]> ReadAsync(IFormFile? file)
    {
        using var bytes = new MemoryStream();
        if (file is not null)
            await file.CopyToAsync(bytes);
        return bytes.ToArray();
    }
}
