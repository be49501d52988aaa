using Broadsheet.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Broadsheet.Mail;

/// <summary>Registers the <see cref="Mailer"/>. Modules of one process may each ask for it.</summary>
public static class MailRegistration
{
    public static void AddMail(this IHostApplicationBuilder builder)
    {
        if (!builder.Properties.TryAdd(typeof(MailRegistration), true))
            return;
        builder.AddValidatedOptions<MailOptions>("Mail");
        builder.Services.AddSingleton<MailFolder>().AddSingleton<Mailer>();
        // A wrong relay or key ends the start, not the first sending.
        builder.AddStartCheck(services => services.GetRequiredService<Mailer>());
    }
}
