using System.CommandLine;
using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Commands.Diagnosis;

/// <summary><c>broadsheet doctor</c>: says what is wrong with a site, and what to do.</summary>
internal static class DoctorCommand
{
    // No problem, because a site without video needs none. Scripts read the standard output, so it is not there.
    private const string WithoutTranscoder =
        "Video and audio are published as they are. With ffmpeg, or the Transcoder on a distributed site, "
        + "files from any phone or studio play, and videos get a poster and a light copy.";

    public static Command Create()
    {
        var backup = new Option<string?>("--backup")
        {
            Description = "Folder of the daily backup, to check its age",
            HelpName = "FOLDER",
        };
        return new Command("doctor", "Diagnose the site and suggest fixes; exit code 1 if there are problems")
        {
            backup,
        }.WithAction(
            async (site, parsed, cancellation) =>
            {
                var facts = await FactsReader.ReadAsync(site, parsed.GetValue(backup), cancellation);
                var troubles = TroubleFinder
                    .FindTroubles(facts)
                    .Select(trouble => trouble with { Remedy = CompleteLinks(trouble.Remedy, facts) })
                    .ToList();
                if (parsed.GetValue(GlobalOptions.Json))
                    Output.WriteJson(JsonSerializer.SerializeToNode(troubles, JsonDefaults.Options)!);
                else if (troubles.Count == 0)
                    Console.WriteLine("All is well." + DescribeUnchecked(facts));
                else
                    foreach (var trouble in troubles)
                        Console.WriteLine($"{trouble.Problem}\n  {trouble.Remedy}");
                if (!parsed.GetValue(GlobalOptions.Json))
                    foreach (var note in ListNotes(facts))
                        Console.Error.WriteLine(CompleteLinks(note, facts));
                return troubles.Count == 0 ? 0 : 1;
            }
        );
    }

    // A terminal makes a link only of a whole URL. The one that was asked may be internal.
    private static string CompleteLinks(string text, SiteFacts facts)
    {
        var site = facts.Status?.Address ?? facts.Address.ToString();
        return text.Replace(ManualUrl.Root, site.TrimEnd('/') + ManualUrl.Root, StringComparison.Ordinal);
    }

    private static IEnumerable<string> ListNotes(SiteFacts facts)
    {
        if (facts.Status?.Role == SiteRole.Copy)
            yield return AddressReport.CopyNotice;
        foreach (var line in DiskReport.Describe(facts))
            yield return line;
        var obsolete = (facts.Status?.Processes ?? []).SelectMany(process => process.ObsoleteData).Distinct().ToList();
        if (obsolete.Count > 0)
            yield return "An earlier release has left its read model, which erasures do not reach: "
                + $"{string.Join(", ", obsolete)}. Delete it once every process is upgraded. "
                + $"See {ManualUrl.OldReadModel}";
        if (facts.Status?.HasTranscoder == false)
            yield return WithoutTranscoder;
    }

    // From inside, a site's own public URL often cannot be reached although readers reach it.
    private static string DescribeUnchecked(SiteFacts facts) =>
        Uri.TryCreate(facts.Status?.Address, UriKind.Absolute, out var url)
        && !url.IsLoopback
        && url.Host != facts.Address.Host
            ? $"\nTo check the public URL, proxy and certificate too, add --to {facts.Status!.Address} --key KEY"
            : "";
}
