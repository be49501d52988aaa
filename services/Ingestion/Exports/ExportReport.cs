using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Site;

namespace Broadsheet.Ingestion.Exports;

/// <summary>Writes the start of an export's report, in Markdown. The notes on single items follow it.</summary>
internal static class ExportReport
{
    public static string Summarize(SiteOptions site, SiteExportStatus status, int parts, bool hasNotes) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"""
            # Export of {site.Name}

            This is {site.Address} as of {status.Started:u}. Keep it private: it has unpublished texts and the
            addresses of readers.

            | content | number |
            |---|---|
            | public posts | {status.Published:N0} |
            | drafts and private posts | {status.Unpublished:N0} |
            | articles left out | {status.LeftOut:N0} |
            | pages | {status.Pages:N0} |
            | comments | {status.Comments:N0} |
            | media files | {status.MediaFiles:N0} |
            | WXR files | {parts:N0} |

            ## Files

            - `wordpress/` has the WXR files. Import them in their order, and assign each author to the user with the
              same login, if WordPress has one already.
            - `media/` has the pictures, recordings and documents, at the paths of their URLs. Only those of public
              posts go into WordPress's library. Files that your articles merely link to stay where they are.
            - `old-urls.csv` redirects this site's URLs to those of WordPress, and has the site's own redirects. The
              plugin Redirection reads it.
            - `old-permalinks.csv` has old URLs that WordPress may use itself, depending on its permalink structure.
              Import only rows whose URL WordPress does not find. The others would loop, or hide a post.
            - `redirects.csv` has this site's own redirects, and those of renamed sections, topics and authors, for
              another Broadsheet. Do not import it into WordPress, where some of them would loop.
            - `subscribers.csv` and `members.csv` list your readers, if the site runs the Audience service.

            ## What WXR cannot carry

            - Corrections, key points, datelines, sponsors' names, sources and live posts have become part of the
              text. Embedded posts and charts are links. Single live posts and comments lose their own URLs.
            - WordPress takes posts with the same title and time for one, so the second is dated a second later.
            - A lead picture has its caption and credit in its attachment's caption. Many themes do not show that.
            - Further bylines and biographies need the plugin Co-Authors Plus, the fields for search engines need
              Yoast SEO, and languages and translations need WPML.
            - Comments have no e-mail addresses and no staff badges. Rejected comments and bans are missing. Comments
              that readers cannot see here wait for moderation.
            - These are missing: the bin, unpublished edits of articles, earlier versions, scheduled changes, the
              labels Opinion and Analysis, pictures for link previews, focal points, the captions of unused files,
              authors' roles and photographs, hidden topics, terms without an article, fronts, live channels, themes,
              settings, sponsors' advertisements, sent newsletters, donations, read counts, staff accounts, sources,
              keys and webhooks. A backup has all of them.

            ## Single items

            {(hasNotes ? "" : "Nothing needs your attention.\n")}
            """
        );
}
