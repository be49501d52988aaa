using System.Security.Cryptography;
using System.Text.Json;
using Broadsheet.Hosting.Settings;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Broadsheet.Hosting;

/// <summary>
/// Runs a process. Settings, ports and files are checked before anything is created or printed. A start that fails
/// ends the process with one sentence on standard error and exit code 1.
/// </summary>
public static class Startup
{
    /// <summary>Builds the process, runs it until it is stopped, and returns its exit code.</summary>
    /// <param name="prepare">Registers the services of the process.</param>
    /// <param name="map">Maps their endpoints.</param>
    /// <param name="meanwhile">
    /// Starts slow initialisation on other threads. Settings and ports have been checked by then; stores are not open
    /// yet.
    /// </param>
    public static int Run(
        Func<WebApplicationBuilder> prepare,
        Action<WebApplication> map,
        Action<WebApplication>? meanwhile = null
    )
    {
        WebApplicationBuilder? builder = null;
        WebApplication app;
        try
        {
            IcuCheck.RejectInvariantMode();
            builder = prepare();
            SettingsCheck.Run(builder);
            PortCheck.Run(builder.Configuration);
            app = builder.Build();
            meanwhile?.Invoke(app);
            SettingsCheck.WarnOfUnknown(app.Services);
            map(app);
            foreach (var check in app.Services.GetServices<StartCheck>())
                check.Run(app.Services);
            app.Start();
        }
        catch (Exception exception)
        {
            // Nothing is disposed of: services that did start would log errors about those that did not.
            var sentence = DescribeFailure(exception, Explanations(builder));
            if (builder?.Configuration["Logging:LogLevel:Default"]?.ToLowerInvariant() is "debug" or "trace")
                Console.Error.WriteLine(exception);
            Console.Error.WriteLine(sentence);
            StartFailureFile.Write(builder?.Configuration, sentence);
            return 1;
        }
        StartFailureFile.Delete(app.Configuration);
        var exitCode = WaitForExit(app);
        // A second process may have failed on this one's folder meanwhile, which is no reason any more.
        StartFailureFile.Delete(app.Configuration);
        app.DisposeAsync().AsTask().GetAwaiter().GetResult();
        return exitCode;
    }

    /// <summary>
    /// The configured listening addresses, separated by semicolons, or <paramref name="otherwise"/> if there are none.
    /// </summary>
    public static string GetListenUrls(IConfiguration configuration, string otherwise) =>
        PortCheck.GetListenUrls(configuration).ToList() is { Count: > 0 } urls ? string.Join(';', urls) : otherwise;

    /// <summary>
    /// Adds a check that runs before the process starts. It throws a <see cref="StartException"/> if the process cannot
    /// start.
    /// </summary>
    public static void AddStartCheck(this IHostApplicationBuilder builder, Action<IServiceProvider> check) =>
        builder.Services.AddStartCheck(check);

    /// <inheritdoc cref="AddStartCheck(IHostApplicationBuilder, Action{IServiceProvider})"/>
    public static void AddStartCheck(this IServiceCollection services, Action<IServiceProvider> check) =>
        services.AddSingleton(new StartCheck(check));

    // A background service that fails stops the process. The exit code must say so, or a supervisor would not restart
    // it.
    private static int WaitForExit(WebApplication app)
    {
        try
        {
            app.WaitForShutdown();
            return Environment.ExitCode;
        }
        catch (Exception exception)
        {
            Console.Error.WriteLine($"Broadsheet has stopped with an error: {exception}");
            return 1;
        }
    }

    private static IEnumerable<StartFailureExplanation> Explanations(WebApplicationBuilder? builder) =>
        builder?.Services.Select(service => service.ImplementationInstance).OfType<StartFailureExplanation>() ?? [];

    private static string DescribeFailure(Exception exception, IEnumerable<StartFailureExplanation> explanations) =>
        exception switch
        {
            // The framework names its file, such as appsettings.json, but not the place.
            InvalidDataException { InnerException.InnerException: JsonException { LineNumber: { } line } } =>
                $"{exception.Message} Line {line + 1} is not valid JSON: check commas, quotes and brackets there.",
            StartException or InvalidDataException => exception.Message,
            OptionsValidationException validation => string.Join(Environment.NewLine, validation.Failures),
            UnauthorizedAccessException => $"Broadsheet cannot start: {exception.Message} "
                + $"Give the user {Environment.UserName} access to it, or choose another folder (--Data FOLDER).",
            // The message names the file, folder or address.
            IOException => $"Broadsheet cannot start: {exception.Message}",
            AggregateException { InnerException: { } first } => DescribeFailure(first, explanations),
            InvalidOperationException { Source: "Microsoft.Extensions.Configuration.Binder" } =>
                $"A setting cannot be read: {exception.Message}",
            InvalidOperationException
                when exception.Message.StartsWith("Unable to configure HTTPS", StringComparison.Ordinal) =>
                "An https listener needs a certificate: set Gateway__CertificateFile and Gateway__CertificateKeyFile "
                    + "for a gateway, or listen on http behind a proxy. See docs/deployment/https.md.",
            CryptographicException =>
                $"A certificate cannot be read ({exception.Message}): check its file and password.",
            _ => explanations
                .Select(explanation => explanation.Explain(exception))
                .FirstOrDefault(sentence => sentence is not null)
                ?? $"Broadsheet cannot start: {exception.GetBaseException().Message.ReplaceLineEndings(" ")} "
                    + "For details, start it with Logging__LogLevel__Default=Debug.",
        };

    private sealed record StartCheck(Action<IServiceProvider> Run);
}
