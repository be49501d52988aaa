using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Commands;

/// <summary><c>broadsheet media move</c>: has Storage move its pictures from files or GridFS to S3.</summary>
internal static class MediaCommand
{
    public static Command Create() =>
        new("media", "Move pictures to S3, or prepare and recover video and audio")
        {
            PrepareCommand.Create(),
            Backup.RecoverCommand.Create(),
            new Command(
                "move",
                "Move pictures from files or GridFS to the bucket of ConnectionStrings__S3; run it again to continue"
            ).WithAction(
                async (site, parsed, cancellation) =>
                {
                    var total = await MoveAsync(site, cancellation);
                    if (parsed.GetValue(GlobalOptions.Json))
                        Output.WriteJson(JsonSerializer.SerializeToNode(total, JsonDefaults.Options)!);
                    else if (total.Damaged.Count == 0)
                        Console.WriteLine($"{Describe(total)}. All pictures are in S3.");
                    else
                        Console.WriteLine(
                            $"{Describe(total)}. The masters of these pictures are lost or damaged, so they stay: "
                                + string.Join(", ", total.Damaged)
                        );
                    return total.Damaged.Count > 0 ? 1 : 0;
                }
            ),
        };

    private static async Task<MediaMoveReport> MoveAsync(SiteClient site, CancellationToken cancellation)
    {
        var (total, line) = (new MediaMoveReport(0, 0, [], ""), new ProgressLine());
        try
        {
            while (total.Next is { } after)
            {
                line.Show($"{Describe(total)}, about {EstimatePercent(after)} % done");
                var response = await site.PostAsync($"/api/media/move?after={after}", null, cancellation);
                var step = response.Deserialize<MediaMoveReport>(JsonDefaults.Options)!;
                total = new(
                    total.Pictures + step.Pictures,
                    total.Bytes + step.Bytes,
                    [.. total.Damaged, .. step.Damaged],
                    step.Next
                );
            }
            return total;
        }
        catch (CommandException exception) when (total.Pictures > 0)
        {
            throw new CommandException(
                $"{exception.Message} {Describe(total)} so far. Run the command again to continue."
            );
        }
        finally
        {
            line.Clear();
        }
    }

    // Ids are hashes and move in order, so the position tells the share without counting the archive.
    private static int EstimatePercent(string id) => Convert.ToInt32(id.PadRight(4, '0')[..4], 16) * 100 / 0x10000;

    private static string Describe(MediaMoveReport total) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"Moved {Output.Count(total.Pictures, "picture")} ({total.Bytes / 1e6:N1} MB)"
        );
}
