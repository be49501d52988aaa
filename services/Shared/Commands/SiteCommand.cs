using System.CommandLine;
using Broadsheet.Commands.Discovery;

namespace Broadsheet.Commands;

/// <summary>Runs commands that talk to a site, and turns failures into a sentence and exit code 2.</summary>
internal static class SiteCommand
{
    /// <summary>Sets what a command does with the site. The result is the exit code.</summary>
    public static Command WithAction(
        this Command command,
        Func<SiteClient, ParseResult, CancellationToken, Task<int>> action
    ) =>
        command.WithHandler(
            async (parsed, cancellation) =>
            {
                using var site = SiteClient.Open(
                    SiteFinder.Find(
                        parsed.GetValue(GlobalOptions.Address),
                        parsed.GetValue(GlobalOptions.Key),
                        parsed.GetValue(GlobalOptions.Data)
                    )
                );
                return await action(site, parsed, cancellation);
            }
        );

    /// <summary>The same for a command that needs no site.</summary>
    public static Command WithLocalAction(this Command command, Func<ParseResult, int> action) =>
        command.WithHandler((parsed, _) => Task.FromResult(action(parsed)));

    private static Command WithHandler(this Command command, Func<ParseResult, CancellationToken, Task<int>> handler)
    {
        command.SetAction(
            async (parsed, cancellation) =>
            {
                try
                {
                    return await handler(parsed, cancellation);
                }
                catch (Exception exception)
                    when (exception
                            is CommandException
                                or IOException
                                or UnauthorizedAccessException
                                or HttpRequestException
                    )
                {
                    Console.Error.WriteLine(
                        exception is UnauthorizedAccessException
                            ? $"{exception.Message} Run the command as the owner of these files, or change their owner."
                            : exception.Message
                    );
                    return 2;
                }
            }
        );
        return command;
    }
}
