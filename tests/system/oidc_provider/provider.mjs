// The provider for `ops/check oidc`: oidc-provider on loopback, with the scope, claim and assurance
// level of Pro Santé Connect. Its login page takes any RPPS number, which only UserInfo returns.
//
// usage: node provider.mjs PORT KEY.pem CERTIFICATE.pem CLIENT_ID CLIENT_SECRET REDIRECT_URI

import {generateKeyPairSync, randomUUID} from 'node:crypto';
import {readFileSync} from 'node:fs';
import {createServer} from 'node:https';
import Provider from 'oidc-provider';

const [port, key, certificate, clientId, clientSecret, redirectUri] = process.argv.slice(2);
const signingKey = generateKeyPairSync('rsa', {modulusLength: 2048}).privateKey;

const provider = new Provider(`https://localhost:${port}`, {
  clients: [{
    client_id: clientId,
    client_secret: clientSecret,
    redirect_uris: [redirectUri],
    post_logout_redirect_uris: [redirectUri],
    token_endpoint_auth_method: 'client_secret_post'
  }],
  jwks: {keys: [signingKey.export({format: 'jwk'})]},
  cookies: {keys: [randomUUID()]},
  pkce: {required: () => true},
  acrValues: ['eidas1', 'eidas2'],
  claims: {openid: ['sub'], scope_all: ['SubjectNameID']},
  features: {
    devInteractions: {enabled: false},
    rpInitiatedLogout: {
      logoutSource: (context, form) => {
        context.body = form + '<button form="op.logoutForm" name="logout" value="yes">End session</button>';
      }
    }
  },
  findAccount: (_, rpps) =>
      ({accountId: rpps, claims: () => ({sub: rpps, SubjectNameID: '8' + rpps})}),
});

async function interact(request, response) {
  const query = new URL(request.url, provider.issuer).searchParams;
  if (query.has('cancel'))
    return provider.interactionFinished(request, response, {error: 'access_denied'});
  if (!query.has('rpps')) {
    response.setHeader('Content-Type', 'text/html');
    return response.end(
        '<form><label>RPPS <input name="rpps"></label><button>Identify</button>' +
        '<button name="cancel">Cancel</button></form>');
  }
  const accountId = query.get('rpps');
  const grant = new provider.Grant({accountId, clientId});
  grant.addOIDCScope('openid scope_all');
  return provider.interactionFinished(
      request, response,
      {login: {accountId, acr: 'eidas2'}, consent: {grantId: await grant.save()}});
}

provider.on('end_session.success', () => console.log('session ended'));
const serve = provider.callback();
createServer(
    {key: readFileSync(key), cert: readFileSync(certificate)},
    (request, response) => request.url.startsWith('/interaction/') ? interact(request, response) :
                                                                     serve(request, response))
    .listen(Number(port), '127.0.0.1', () => console.log('provider ready'));
