using Broadsheet.Clients.Comments;
using Broadsheet.Site.Terms;

namespace Broadsheet.Ingestion.Exports;

/// <summary>Writes the <c>item</c> elements of WXR.</summary>
internal static class WxrItemWriter
{
    public static void AddItem(this Wxr wxr, ExportItem item)
    {
        var authors = item.Terms.Where(term => term.Kind == TermKind.Author).ToList();
        wxr.AddMarkup("<item>");
        wxr.AddText("title", Wxr.ToHtml(item.Title));
        wxr.AddValue("link", item.Link);
        wxr.AddPubDate(item.Published);
        wxr.AddText("dc:creator", authors.FirstOrDefault()?.Slug);
        wxr.AddValue("guid", item.PermanentLink ?? item.Link, " isPermaLink=\"false\"");
        wxr.AddValue("description", "");
        wxr.AddText("content:encoded", item.Content);
        wxr.AddText("excerpt:encoded", Wxr.EscapeShortcodes(Wxr.ToHtml(item.Excerpt)));
        wxr.AddValue("wp:post_id", item.Id);
        wxr.AddTimes("wp:post_date", item.Published);
        wxr.AddTimes("wp:post_modified", item.Updated ?? item.Published);
        wxr.AddText("wp:comment_status", item.Thread.IsOpen ? "open" : "closed");
        wxr.AddText("wp:ping_status", "closed");
        wxr.AddText("wp:post_name", Wxr.EncodeSlug(item.Slug));
        wxr.AddText("wp:status", item.Status);
        wxr.AddValue("wp:post_parent", item.ParentId);
        wxr.AddValue("wp:menu_order", item.Order);
        wxr.AddText("wp:post_type", item.Type);
        wxr.AddText("wp:post_password", "");
        wxr.AddValue("wp:is_sticky", 0);
        if (item.FileUrl is not null)
            wxr.AddText("wp:attachment_url", item.FileUrl);
        // A post of WordPress has one author. The plugin Co-Authors Plus keeps several as terms.
        foreach (var term in item.Terms.Where(term => term.Kind != TermKind.Author || authors.Count > 1))
            AddTerm(wxr, term);
        foreach (var (key, value) in item.Fields.Where(field => field.Value is not null))
        {
            wxr.AddMarkup("<wp:postmeta>");
            wxr.AddText("wp:meta_key", key);
            wxr.AddText("wp:meta_value", value);
            wxr.AddMarkup("</wp:postmeta>");
        }
        AddComments(wxr, item.Thread.Comments);
        wxr.AddMarkup("</item>");
    }

    private static void AddTerm(Wxr wxr, ExportTerm term)
    {
        var attributes = term.Kind switch
        {
            TermKind.Section => $" domain=\"category\" nicename=\"{term.Slug}\"",
            TermKind.Topic => $" domain=\"post_tag\" nicename=\"{term.Slug}\"",
            _ => $" domain=\"author\" nicename=\"cap-{term.Slug}\"",
        };
        wxr.AddText("category", term.Kind == TermKind.Author ? term.Slug : Wxr.ToHtml(term.Name), attributes);
    }

    // A comment's number is its time, so that a later export repeats it. WordPress inserts comments in the order of
    // their numbers, so a reply must have a higher one than the comment that it answers.
    private static void AddComments(Wxr wxr, IReadOnlyList<ExportedComment> comments)
    {
        var numbersById = new Dictionary<string, long>();
        var used = new HashSet<long>();
        foreach (var comment in comments)
        {
            var outermost = numbersById.GetValueOrDefault(comment.ParentId ?? "");
            var parent = numbersById.GetValueOrDefault(comment.ReplyToId ?? "", outermost);
            var number = Math.Max(comment.Created.ToUnixTimeMilliseconds(), parent + 1);
            while (!used.Add(number))
                number++;
            numbersById[comment.Id] = number;
            AddComment(wxr, comment, number, parent);
        }
    }

    // There is no address, because WordPress would show its owner's Gravatar beside a pseudonym.
    private static void AddComment(Wxr wxr, ExportedComment comment, long number, long parent)
    {
        wxr.AddMarkup("<wp:comment>");
        wxr.AddValue("wp:comment_id", number);
        wxr.AddText("wp:comment_author", Wxr.ToHtml(comment.Name));
        wxr.AddText("wp:comment_author_email", "");
        wxr.AddValue("wp:comment_author_url", "");
        wxr.AddText("wp:comment_author_IP", "");
        wxr.AddTimes("wp:comment_date", comment.Created);
        wxr.AddText("wp:comment_content", Wxr.ToHtml(comment.Text));
        wxr.AddText("wp:comment_approved", comment.IsShown ? "1" : "0");
        wxr.AddText("wp:comment_type", "comment");
        wxr.AddValue("wp:comment_parent", parent);
        wxr.AddValue("wp:comment_user_id", 0);
        wxr.AddMarkup("</wp:comment>");
    }
}
