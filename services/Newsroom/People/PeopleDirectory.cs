using Broadsheet.Hosting.Messaging;
using Broadsheet.Newsroom.Access;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.People;

/// <summary>Lists people for the other parts of the newsroom.</summary>
internal sealed class PeopleDirectory(
    DocumentCollection<Person> people,
    IOptions<SiteOptions> site,
    SiteRecords records
)
{
    /// <summary>The enabled people, by name.</summary>
    public async Task<IReadOnlyList<Actor>> ListAsync(CancellationToken cancellation = default) =>
        [
            .. (await people.ScanAsync(cancellation))
                .Where(person => !person.IsDisabled)
                .OrderBy(person => person.Name, StringComparer.InvariantCultureIgnoreCase)
                .Select(CreateActor),
        ];

    /// <summary>A person who has been enabled ever since a time; null for any other.</summary>
    public async Task<Actor?> FindAsync(string id, DateTimeOffset since, CancellationToken cancellation) =>
        await people.FindAsync(id, cancellation) is { IsDisabled: false } person
        && !(person.DisabledAt >= since)
        && !(person.Invited > since)
            ? CreateActor(person)
            : null;

    /// <summary>The person with today's paths of their sections.</summary>
    public Actor CreateActor(Person person) =>
        person.ToActor() with
        {
            Sections = ReusedSection.FollowLimit(person.Sections, person.SectionsSince ?? default, site.Value, records),
            NameDefaultSection = language => DefaultSection.GetName(site.Value, language),
            ResolveSection = site.Value.GetTaxonomy().ResolveSectionPath,
        };

    public async Task<bool> HasAdministratorAsync(CancellationToken cancellation = default) =>
        (await people.ScanAsync(cancellation)).Any(person => person.IsAdministrator);
}
