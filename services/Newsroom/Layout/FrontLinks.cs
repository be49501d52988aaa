using Broadsheet.Site.Fronts;

namespace Broadsheet.Newsroom.Layout;

/// <summary>Names a front and its page in the newsroom, for the features that point to it.</summary>
internal static class FrontLinks
{
    public static string GetUrl(string id) => "/newsroom/fronts/" + Uri.EscapeDataString(id);

    public static string GetName(string id, UiText text) =>
        id == FrontId.ForHome("") ? text["fronts.home"] : "/" + FrontId.GetAddress(id);
}
