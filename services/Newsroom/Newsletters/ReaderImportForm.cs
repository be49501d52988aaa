using System.Globalization;
using System.IO.Compression;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Newsletters;

/// <summary>The form that shows how a list of readers is read, and then imports it.</summary>
internal sealed class ReaderImportForm(
    AudienceClient audience,
    AuditLog audit,
    Actor actor,
    HttpContext context,
    UiText text
)
{
    private static readonly FormLimit Limit = new(ReaderImportReport.MaxBytes, TakesFile: true)
    {
        MaxFields = ListColumn.MaxShown * (ListColumn.MaxShown + 2),
    };

    public async Task<IResult> ImportAsync()
    {
        var fields = await RequestForm.ReadFieldsAsync(context.Request, Limit);
        if (fields.Value is not { } form)
            return PageResults.RenderForm<ReaderImportPage>(new { }, fields.Problem);
        var list = await ReadListAsync(form);
        var mapping = ReadMapping(form);
        // A column with a new role has values whose reading nobody has seen yet.
        var isUnseen =
            form.ContainsKey("shown")
            && form["shown"] != DescribeRoles(mapping.Roles.OrderBy(role => role.Key).Select(role => role.Value));
        var order = new ReaderImportOrder(
            list,
            form.GetText("newsletter"),
            !form.ContainsKey("import") || isUnseen,
            mapping
        );
        var report = list is [] ? new Problem(text["readers.noFile"]).At("file") : await audience.ImportAsync(order);
        var isDryRun = order.IsDryRun || report.Value?.HasQuestions() == true;
        if (report.Ok && !isDryRun)
            await audit.RecordAsync(actor, "readers.imported", order.Newsletter, ReaderForms.Url);
        return PageResults.RenderForm<ReaderImportPage>(
            new
            {
                Report = report.Value,
                order.Newsletter,
                isDryRun,
                mapping,
                List = report.Ok && (isDryRun || report.Value.Remaining > 0) ? Pack(list) : null,
            },
            report.Problem
        );
    }

    public static string DescribeRoles(IEnumerable<ColumnRole> roles) => string.Join(' ', roles);

    private static ListMapping ReadMapping(IFormCollection form)
    {
        var mapping = new ListMapping
        {
            FileName = form.Files["file"]?.FileName ?? "",
            FileStatus = ReadChoice<RowStatus>(form["status"]),
            RestoresBounced = form.ContainsKey("restoresBounced"),
            ReplacesLists = form.ContainsKey("replacesLists"),
        };
        foreach (var field in form)
        {
            var name = field.Key.Split('.', 2);
            if (
                name is ["role", var number]
                && int.TryParse(number, CultureInfo.InvariantCulture, out var column)
                && ReadChoice<ColumnRole>(field.Value) is { } role
            )
                mapping.Roles[column] = role;
            if (name is ["value", var key])
                mapping.Values[key] = ReadChoice<RowStatus>(field.Value) ?? RowStatus.Unknown;
        }
        return mapping;
    }

    private static T? ReadChoice<T>(string? name)
        where T : struct, Enum => Enum.TryParse<T>(name, out var value) && Enum.IsDefined(value) ? value : null;

    // The page of a dry run carries the list, so that nobody chooses the file twice and no server keeps it.
    private static string Pack(byte[] list)
    {
        using var packed = new MemoryStream();
        using (var zip = new GZipStream(packed, CompressionLevel.Fastest))
            zip.Write(list);
        return Convert.ToBase64String(packed.ToArray());
    }

    private static async Task<byte[]> ReadListAsync(IFormCollection form)
    {
        var buffer = new byte[ReaderImportReport.MaxBytes + 1];
        try
        {
            await using var list = form.Files["file"]?.OpenReadStream()
                ?? new GZipStream(
                    new MemoryStream(Convert.FromBase64String(form.GetText("list"))),
                    CompressionMode.Decompress
                );
            return buffer[..await list.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false)];
        }
        catch (Exception exception) when (exception is FormatException or InvalidDataException)
        {
            return [];
        }
    }
}
