using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Web;
using Shot = Broadsheet.Web.FigureCaptions.Shot;

namespace Broadsheet.Rendering.Views;

/// <summary>Completes the captions of a page's figures, and sets galleries in rows.</summary>
internal static class FigureView
{
    // In hundredths. The stylesheet has a class for each, because the security policy allows no style attribute.
    private static readonly int[] Ratios = [56, 67, 75, 100, 133, 150, 178, 250];

    /// <summary>The body for a page. The pictures of a row have one height, so a gallery has no holes.</summary>
    public static string ForPage(string body, IReadOnlyList<Picture> pictures, UiStrings strings) =>
        FigureCaptions.Complete(body, pictures, strings.Picture, shots =>
            string.Concat(
                SplitIntoRows([.. shots.Where(shot => PictureView.HasOwnCopy(shot.Picture))])
                    .Select(row =>
                        $"<div class=\"shots\">{string.Concat(row.Select(shot => shot.ToFigure(GetClass(shot))))}</div>"
                    )
            )
        );

    // Pairs. Of an odd number a wide picture stands alone, or else the last three stand together.
    private static IEnumerable<List<Shot>> SplitIntoRows(List<Shot> shots)
    {
        for (var start = 0; start < shots.Count; )
        {
            var left = shots.Count - start;
            var count =
                left % 2 == 0 ? 2
                : left == 1 || !PictureView.IsPortrait(shots[start].Picture!) ? 1
                : left == 3 ? 3
                : 2;
            yield return shots.GetRange(start, count);
            start += count;
        }
    }

    private static string GetClass(Shot shot)
    {
        var ratio = 100.0 * shot.Picture!.Width!.Value / shot.Picture.Height!.Value;
        return $" class=\"r{Ratios.MinBy(known => Math.Abs(Math.Log(known / ratio)))}\"";
    }
}
