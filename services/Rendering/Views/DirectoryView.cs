using System.Globalization;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Templates;

namespace Broadsheet.Rendering.Views;

/// <summary>The pages that list topics and authors.</summary>
internal static class DirectoryView
{
    public static WebPage RenderTopics(
        PageContext context,
        string path,
        IReadOnlyList<(string Name, string Path)> topics
    )
    {
        var links = topics.Select(topic => LinkView.Create(topic.Name, topic.Path)).ToList();
        return Render(
            context,
            path,
            context.Strings.Topics,
            new { Topics = links, Notice = context.Strings.Texts["noTopics"] }
        );
    }

    public static WebPage RenderAuthors(
        PageContext context,
        string path,
        IReadOnlyList<(string Name, string Path)> authors
    )
    {
        var entries = authors.Select(author => new
        {
            Author = LinkView.ForAuthor(
                author.Name,
                author.Path,
                context.Publication.FindAuthor(author.Name),
                context,
                context.Strings
            ),
            Initial = StringInfo.GetNextTextElement(author.Name),
        });
        return Render(
            context,
            path,
            context.Strings.Authors,
            new { Entries = entries.ToList(), Notice = context.Strings.Texts["noAuthors"] }
        );
    }

    private static WebPage Render(PageContext context, string path, string title, object variables) =>
        new()
        {
            Strings = context.Strings,
            Title = title,
            Path = path,
            Model = new ListModel
            {
                Kind = "directory",
                Title = title,
                Content = Component.Render("directory", context.Strings, variables),
            },
        };
}
