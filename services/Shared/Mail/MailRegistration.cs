using Broadsheet.Hosting;
using Broadsheet.Hosting.Outside;
using Broadsheet.Hosting.People;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Broadsheet.Mail;

/// <summary>Registers the <see cref="Mailer"/>. Modules of one process may each ask for it.</summary>
public static class MailRegistration
{
    /// <summary>The name of the relay as an outside service.</summary>
    public const string RelayName = "mail-relay";

    public static void AddMail(this IHostApplicationBuilder builder)
    {
        if (!builder.Properties.TryAdd(typeof(MailRegistration), true))
            return;
        builder.AddValidatedOptions<MailOptions>("Mail");
        builder.Services.AddSingleton<MailFolder>().AddSingleton<Mailer>().AddSingleton<RelayTrial>();
        // A wrong relay or key ends the start, not the first sending.
        builder.AddStartCheck(services => services.GetRequiredService<Mailer>());
        builder.Services.AddTransient(services => new Backend(
            "mail",
            services.GetRequiredService<Mailer>().Relay ?? "files"
        ));
        builder.AddOutsideService(
            RelayName,
            "Check the host, user name and password in ConnectionStrings__Smtp "
                + "(or ConnectionStrings__NewsletterSmtp) or at /newsroom/mail, and the account at the provider. "
                + "Until then, no sign-in code or newsletter leaves.",
            TimeSpan.FromMinutes(5),
            (services, stopping) => services.GetRequiredService<Mailer>().ProbeAsync(stopping),
            HasRelay
        );
    }

    public static bool HasRelay(IServiceProvider services) => services.GetRequiredService<Mailer>().Relay is not null;

    /// <summary>Lets exports and erasures reach the mail that a site without a relay has saved.</summary>
    public static void AddSavedMail(this IServiceCollection services, string service) =>
        services.AddSingleton(provider =>
        {
            var folder = provider.GetRequiredService<MailFolder>();
            return new PersonalDataPart(service, "savedMail", ExportAsync, EraseAsync);

            Task<List<object>> ExportAsync(DataSubject person, CancellationToken _)
            {
                var own = folder.List().Where(mail => person.HasAddress(mail.To));
                return Task.FromResult<List<object>>([.. own.Select(mail => new { mail.Date, mail.Subject })]);
            }

            Task EraseAsync(PersonErasure erasure, CancellationToken _)
            {
                folder.Remove(mail => erasure.Subject.HasAddress(mail.To) && mail.Date <= erasure.Time);
                return Task.CompletedTask;
            }
        });
}
