using Broadsheet.Site.Terms;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Access;

/// <summary>The person or API key that sends a request. Endpoints and pages get it as a scoped service.</summary>
/// <param name="Id">Id of the person, or <c>key:</c> and the id of the key.</param>
/// <param name="Name">The name in version histories, comments and the audit log.</param>
/// <param name="Permissions">The actions that it may take.</param>
/// <param name="Sections">The sections that it reaches, see <see cref="SectionLimit"/>; null for all.</param>
public sealed record Actor(string Id, string Name, Permissions Permissions, string? Sections)
{
    internal const string KeyPrefix = "key:";

    /// <summary>The language that the person has chosen; null for that of the browser.</summary>
    public string? Language { get; init; }

    /// <summary>Ids of the live blogs to which a person may post without the right to publish.</summary>
    public IReadOnlyList<string> LiveBlogs { get; init; } = [];

    /// <summary>The <c>Authorization</c> header of a key, which is passed on to the article API.</summary>
    internal string? Authorization { get; init; }

    /// <summary>The person for whom a key acts, which is passed on too.</summary>
    internal OnBehalfOf? Person { get; init; }

    /// <summary>Whether it is a key whose work is all reviewed.</summary>
    internal bool IsReviewed { get; init; }

    /// <summary>Gives today's path of a section that may have been renamed or merged.</summary>
    internal Func<string, string> ResolveSection { get; init; } = path => path;

    /// <summary>Names the section of an article that has none, by its language.</summary>
    internal Func<string?, string> NameDefaultSection { get; init; } = _ => DefaultSection.English;

    /// <summary>Whether its approval of a draft counts.</summary>
    internal bool MayApprove => May(Permissions.Publish) && !IsReviewed;

    /// <summary>Reads every article, for the newsroom's own checks and for share links.</summary>
    internal static Actor SiteReader { get; } = new("", "newsroom", Permissions.Read, null);

    public bool May(Permissions permissions) => Permissions.HasFlag(permissions);

    /// <summary>Whether a section's path, such as <c>news/local</c>, is within the limit.</summary>
    public bool Reaches(string sectionPath) =>
        Sections is null || SectionLimit.Includes(Sections, ResolveSection(sectionPath));
}
