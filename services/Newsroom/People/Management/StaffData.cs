using Broadsheet.Contracts;
using Broadsheet.Hosting.Modules;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.People;

namespace Broadsheet.Newsroom.People.Management;

/// <summary>Exports and erases the data of staff, on behalf of an administrator or a key.</summary>
internal sealed class StaffData(
    PeopleAdministration people,
    PersonalData data,
    [FromKeyedServices(NewsroomService.Name)] PersonEraser eraser,
    Actor actor,
    AuditLog audit,
    UiText text
)
{
    /// <summary>Restores a person, unless that account has been erased since. Its address may have a new one.</summary>
    public static async Task RestoreAsync(IServiceProvider services, Person person, CancellationToken cancellation)
    {
        var eraser = services.GetRequiredKeyedService<PersonEraser>(NewsroomService.Name);
        var erased = await eraser.FindTimeAsync(person.ToSubject(), cancellation);
        if (erased is null || person.Invited > erased)
            await services.GetRequiredService<DocumentCollection<Person>>().SetAsync(person, cancellation);
    }

    public async Task<Result<Dictionary<string, List<object>>>> ExportAsync(string id)
    {
        var found = await people.FindAsync(id);
        if (found.Value is not { } person)
            return found.Problem!;

        var records = await data.ExportAsync(person.ToSubject(), default);
        if (records.Ok)
            await audit.RecordAsync(actor, "person.exported", person.Name, person.PageUrl);
        return records;
    }

    /// <summary>Erases a disabled person. Disabling has made sure that an administrator remains.</summary>
    public async Task<Problem?> EraseAsync(string id)
    {
        var found = await people.FindAsync(id);
        if (found.Value is not { } person)
            return found.Problem;
        if (!person.IsDisabled)
            return new(text["people.disableFirst"], StatusCodes.Status409Conflict);

        await eraser.EraseAsync(person.ToSubject());
        await audit.RecordAsync(actor, "person.erased");
        return null;
    }
}
