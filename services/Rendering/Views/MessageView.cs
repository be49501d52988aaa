using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;

namespace Broadsheet.Rendering.Views;

/// <summary>A page with a message instead of content, such as an error, and the newest headlines if given.</summary>
internal static class MessageView
{
    public static WebPage Render(
        PageContext context,
        string title,
        string text,
        IReadOnlyList<Article> newest,
        int status = StatusCodes.Status404NotFound
    ) =>
        new()
        {
            Strings = context.Strings,
            Title = title,
            Model = new MessageModel
            {
                Title = title,
                Text = text,
                Status = status,
                Newest = newest is [] ? null : BandView.Create(new(BandLayout.Lines, null, newest), context),
            },
        };
}
