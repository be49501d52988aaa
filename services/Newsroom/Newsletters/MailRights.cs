using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Newsletters;

/// <summary>Decides who may write to a newsletter's readers.</summary>
internal sealed class MailRights(Actor actor, IConfiguration configuration, UiText text)
{
    /// <summary>Null if the actor may. A newsletter belongs to no section, so a limited editor may not.</summary>
    public Problem? FindObstacle() =>
        !configuration.HasAudience() ? new(text["newsletters.noAudience"], StatusCodes.Status404NotFound)
        : !actor.MayApprove || actor.Sections is not null
            ? new(text["newsletters.notAllowed"], StatusCodes.Status403Forbidden)
        : null;
}
